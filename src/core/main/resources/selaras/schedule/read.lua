-- Reads one schedule.
-- Returns what schedules.list returns
local schedules = require 'schedule/schedules'

local s = schedules.open(KEYS)
local name = ARGV[1]

return schedules.list(s, {name}, math.huge)
