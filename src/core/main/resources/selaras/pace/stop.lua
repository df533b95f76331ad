-- Pauses a partition, holds it for a time, or lets it deliver again. A hold shortens neither another one nor a pause.
-- Uses    queue/prelude, queue/clock, pace/stopped
-- Returns 1
local hold_ms = tonumber(ARGV[1]) -- 0 to resume, and less to pause

if hold_ms == 0 then
  redis.call('HDEL', COUNTS, 'stopped')
  announce()
else
  local before = tonumber(redis.call('HGET', COUNTS, 'stopped') or 0)
  local stopped_until = hold_ms < 0 and PAUSED or math.max(before, now + hold_ms)
  redis.call('HSET', COUNTS, 'stopped', string.format('%.0f', stopped_until))
end
return 1
