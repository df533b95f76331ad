-- Returns for how many more messages a topic has room.
local p = require('queue/partition').open(KEYS)
local default_depth, default_bytes = ARGV[1], ARGV[2] -- the limits of a topic without such settings

if redis.call('EXISTS', p.CURRENT) == 0 then
  return 2147483647
end
return require('topic/log').room(p, redis.call('XLEN', p.LOG), default_depth, default_bytes)
