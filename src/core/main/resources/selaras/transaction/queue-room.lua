-- Returns for how many more messages a partition has room. Dead letters take room too.
local BODY = KEYS[1] -- see queue/prelude.lua
local DEAD = KEYS[2] -- see queue/prelude.lua
local depth_max = ARGV[1] -- the maximum number of messages in the partition

return depth_max - redis.call('HLEN', BODY) - redis.call('ZCARD', DEAD)
