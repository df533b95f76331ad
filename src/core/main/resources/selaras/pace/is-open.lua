-- Returns 1 if a message is in the queue, and is no dead letter; else 0.
-- Uses    queue/prelude, queue/message
local seq, random = ARGV[1], ARGV[2] -- the parts of its id

local packed = redis.call('HGET', BODY, seq)
return packed and unpack_message(packed) == random and 1 or 0
