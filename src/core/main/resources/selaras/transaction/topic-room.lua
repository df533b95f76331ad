-- Returns for how many more messages a topic has room.
-- Uses    topic/prelude
local by_default = ARGV[1] -- the maximum number of messages of a topic without such a setting

if redis.call('EXISTS', CURRENT) == 0 then
  return 2147483647
end
return (redis.call('HGET', COUNTS, 'depth_max') or by_default) - redis.call('XLEN', LOG)
