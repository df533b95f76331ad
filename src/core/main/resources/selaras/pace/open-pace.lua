-- Says how much a consume call may deliver from a partition that is stopped, or has a rate or lanes.
-- Uses    pace/keys, pace/rate, pace/stopped, pace/wake-at
-- Calls   pace/open-lanes
-- Returns a table with allowed, the number of deliveries; lanes, what open-lanes.lua returns; and close, a function
--         that takes the number of deliveries that were made
local settings = ARGV[1] -- '', or the rate of the queue (rate.lua), a comma, and the limits of its keys (lanes.lua)
local stopped, has_lanes = ARGV[2], ARGV[3] -- the fields stopped and lanes of COUNTS, or false

local rate_text, key_limits = string.match(settings, '^([^,]*),?(.*)$')
local rate, stopped_until = parse_rate(rate_text), tonumber(stopped or 0)
if stopped_until > now then
  if stopped_until < PAUSED then
    wake_at(stopped_until)
  end
  return {allowed = 0, close = function() end}
elseif stopped then
  redis.call('HDEL', COUNTS, 'stopped')
end

-- All partitions use the bucket of the first one. A queue with several gets no rate where Redis has hash slots.
local bucket_key = string.gsub(PERMITS, '/%d+}:permits$', '/0}:permits')
local permits = rate and permits_in(rate, redis.call('GET', bucket_key))
local pace = {allowed = rate and math.max(0, math.floor(permits)) or math.huge}
pace.lanes = (key_limits ~= '' or has_lanes) and open_lanes(KEYS, {key_limits})

function pace.close(delivered)
  local left = rate and permits - delivered
  if rate and delivered > 0 then
    redis.call('SET', bucket_key, pack_bucket(left), 'PX', time_of_permits(rate, left, rate.capacity) - now + 1)
  end
  if rate and left < 1 then
    wake_at(time_of_permits(rate, left, 1))
  elseif pace.lanes then
    pace.lanes.close()
  end
end

return pace
