-- Reads the schedules that have been due for longest.
-- Uses    schedule/prelude
-- Returns the ms when the first schedule is due, or 0 if none is running; and what list_schedules returns
local overdue_ms = tonumber(ARGV[1]) -- for how long a schedule must have been due
local most = ARGV[2] -- the maximum number of schedules
local BYTES_MAX = 1000000

local first = tonumber(redis.call('ZRANGE', DUE, 0, 0, 'WITHSCORES')[2] or 0)
return {first, list_schedules(redis.call('ZRANGEBYSCORE', DUE, '-inf', now - overdue_ms, 'LIMIT', 0, most), BYTES_MAX)}
