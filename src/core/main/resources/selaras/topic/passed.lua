-- Reads how far the subscription of a queue has got.
-- Uses    topic/positions
-- Returns the number of the latest message, that of the last one which the subscription has passed, and its state
local queue = ARGV[1]

local it = read_position(redis.call('HGET', CURRENT, queue)) or {number = published, state = 'ok'}
return {published, it.number, it.state}
