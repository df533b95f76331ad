-- Deletes a schedule.
-- Returns what schedules.list has returned for it before
local schedules = require 'schedule/schedules'

local s = schedules.open(KEYS)
local name = ARGV[1]

local before = schedules.list(s, {name}, math.huge)
redis.call('ZREM', s.NAMES, name)
redis.call('ZREM', s.DUE, name)
redis.call('HDEL', s.DEFINITIONS, name)
redis.call('HDEL', s.STATES, name)
redis.call('HDEL', s.CREATORS, name)
return before
