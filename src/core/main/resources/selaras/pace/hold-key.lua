-- Holds the messages of one key for a time, or ends its hold. A hold does not shorten another one.
-- Uses    pace/tend
-- Returns 1, or 0 if the maximum number of keys is held or throttled
local key = ARGV[1]
local hold_ms = tonumber(ARGV[2]) -- 0 to end the hold
local key_limits = ARGV[3] -- those of the queue's definition; see tend_lanes
local keys_max = tonumber(ARGV[4])

local is_known = redis.call('HEXISTS', CLOCKS, key) == 1
if not is_known and hold_ms == 0 then
  return 1
elseif not is_known and redis.call('HLEN', CLOCKS) >= keys_max then
  return 0
end
local held_until, bucket = read_clock(key)
write_clock(key, hold_ms > 0 and math.max(held_until, now + hold_ms) or 0, bucket)
tend_lanes(key_limits)
line_up(key)
announce()
return 1
