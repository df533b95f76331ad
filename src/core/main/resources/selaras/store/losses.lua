-- Adds reports of lost data, and removes old ones. A report that is sent again is stored once.
-- ARGV    after the first one, the new reports
-- Returns all reports, oldest first
local LOSSES = KEYS[1] -- sorted set: the reports, scored by the time in ms at which they were added
local keep_ms = tonumber(ARGV[1]) -- how long a report is kept
local REPORTS_MAX = 1000

local now = require('store/clock').now()
for i = 2, #ARGV do
  redis.call('ZADD', LOSSES, 'NX', string.format('%.0f', now), ARGV[i])
end
redis.call('ZREMRANGEBYSCORE', LOSSES, '-inf', string.format('%.0f', now - keep_ms))
redis.call('ZREMRANGEBYRANK', LOSSES, 0, -REPORTS_MAX - 1)
return redis.call('ZRANGE', LOSSES, 0, -1)
