-- Tells for how long a partition has been unused, and can remove its counters.
-- Uses    queue/quiet, pace/stopped
-- Calls   queue/remove
-- Returns the time in ms, or -1 if it has messages or dead letters, or is paused
local remove_after_ms = tonumber(ARGV[1]) -- the time after which it is removed; nil for never

if redis.call('EXISTS', BODY, DEAD) > 0 or tonumber(redis.call('HGET', COUNTS, 'stopped') or 0) == PAUSED then
  return -1
end
local unused_ms = quiet_ms()
if remove_after_ms and unused_ms >= remove_after_ms then
  remove(KEYS, {math.huge, remove_after_ms})
end
return unused_ms
