-- Reads the schedules that have been due for longest.
-- Returns the ms when the first schedule is due, or 0 if none is running; and what schedules.list returns
local schedules = require 'schedule/schedules'

local s = schedules.open(KEYS)
local overdue_ms = tonumber(ARGV[1]) -- for how long a schedule must have been due
local most = ARGV[2] -- the maximum number of schedules
local BYTES_MAX = 1000000

local first = tonumber(redis.call('ZRANGE', s.DUE, 0, 0, 'WITHSCORES')[2] or 0)
local names = redis.call('ZRANGEBYSCORE', s.DUE, '-inf', s.now - overdue_ms, 'LIMIT', 0, most)
return {first, schedules.list(s, names, BYTES_MAX)}
