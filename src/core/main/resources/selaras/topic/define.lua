-- Creates a topic or changes its settings, unless they have changed since the caller read them.
-- Returns 1 if the topic has these settings now, else 0
local p = require('queue/partition').open(KEYS)
local expected = ARGV[1] -- the definition that the caller has read, or '' for none
local definition = ARGV[2]
local depth_max, bytes_max, implicit = ARGV[3], ARGV[4], ARGV[5] -- see topic/log; '' if not set

local microseconds = require('store/clock').microseconds(p.time)
local known = redis.call('HGET', p.COUNTS, 'definition') or ''
if known ~= expected and (known ~= definition or implicit ~= '') then
  return known == definition and 1 or 0
end
if known == '' then
  local base = string.format('%.0f', math.max(tonumber(redis.call('HGET', p.COUNTS, 'sequence') or 0), microseconds))
  redis.call('HSET', p.COUNTS, 'sequence', base, 'base', base)
end
redis.call('HSET', p.COUNTS, 'definition', definition)
for field, value in pairs({depth_max = depth_max, bytes_max = bytes_max, implicit = implicit}) do
  if value == '' then
    redis.call('HDEL', p.COUNTS, field)
  else
    redis.call('HSET', p.COUNTS, field, value)
  end
end
return 1
