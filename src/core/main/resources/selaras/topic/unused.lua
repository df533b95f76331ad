-- Tells for how long a topic that was never defined has had no subscription, and can remove it.
-- Returns the time in ms, or -1 if it was defined, has a subscription or does not exist
local partition = require 'queue/partition'

local p = partition.open(KEYS)
local remove_after_ms = tonumber(ARGV[1]) -- the time after which it is removed; nil for never

if redis.call('HEXISTS', p.COUNTS, 'implicit') == 0 then
  return -1
elseif redis.call('EXISTS', p.POSITIONS) == 1 then
  redis.call('HDEL', p.COUNTS, 'quiet')
  return -1
end
local unused_ms = partition.note_quiet(p)
if remove_after_ms and unused_ms >= remove_after_ms then
  redis.call('DEL', p.COUNTS, p.LOG)
end
return unused_ms
