-- Deletes a schedule.
-- Uses    schedule/prelude
-- Returns what list_schedules has returned for it before
local name = ARGV[1]

local before = list_schedules({name}, math.huge)
redis.call('ZREM', NAMES, name)
redis.call('ZREM', DUE, name)
redis.call('HDEL', DEFINITIONS, name)
redis.call('HDEL', STATES, name)
redis.call('HDEL', CREATORS, name)
return before
