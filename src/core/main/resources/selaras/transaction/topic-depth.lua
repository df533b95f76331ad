-- Returns how many messages a topic takes when it is empty.
local p = require('queue/partition').open(KEYS)
local default_depth = ARGV[1] -- the limit of a topic without such a setting

return tonumber(redis.call('HGET', p.COUNTS, 'depth_max') or default_depth)
