-- A rate, as a bucket of permits that fills evenly. A delivery takes one permit. A bucket is stored as
-- <ms of the latest delivery> <permits after it>, and only until it is full again.
-- Uses    queue/clock

-- Returns the ms between two permits and the capacity of the bucket, or false for no rate. The bucket holds a fraction
-- more than the burst, so that a consumer which comes a little late does not lower the rate.
-- text  <messages> <window in ms> <burst>, or ''
local function parse_rate(text)
  local LATE_MS = 50
  local messages, window_ms, burst = string.match(text, '^(%d+) (%d+) (%d+)$')
  local interval = messages and window_ms / messages
  return interval and {interval = interval, capacity = burst + math.min(0.5, LATE_MS / interval)} or false
end

local function permits_in(rate, bucket)
  local at, permits = string.match(bucket or '', '^(%d+) (%S+)$')
  return at and math.min(rate.capacity, permits + (now - at) / rate.interval) or rate.capacity
end

local function pack_bucket(permits)
  return string.format('%s %.6f', NOW, permits)
end

-- Returns the time in ms when a bucket that has so many permits now will have the wanted ones.
local function time_of_permits(rate, permits, wanted)
  return now + math.max(0, math.ceil((wanted - permits) * rate.interval))
end
