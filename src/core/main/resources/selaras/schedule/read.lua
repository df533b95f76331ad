-- Reads one schedule.
-- Uses    schedule/prelude
-- Returns what list_schedules returns
local name = ARGV[1]

return list_schedules({name}, math.huge)
