-- Pauses a partition, holds it for a time, or lets it deliver again. A hold shortens neither another one nor a pause.
-- Returns 1
local limits = require 'pace/limits'
local partition = require 'queue/partition'

local p = partition.open(KEYS)
local hold_ms = tonumber(ARGV[1]) -- 0 to resume, and less to pause

if hold_ms == 0 then
  redis.call('HDEL', p.COUNTS, 'stopped')
  partition.announce(p)
else
  local stopped_until = hold_ms < 0 and limits.PAUSED or math.max(limits.stopped_until(p), p.now + hold_ms)
  redis.call('HSET', p.COUNTS, 'stopped', string.format('%.0f', stopped_until))
end
return 1
