-- Reads the states of all schedules.
-- Returns the time, and a list with the name and the state of each
local s = require('schedule/schedules').open(KEYS)
return {s.now, redis.call('HGETALL', s.STATES)}
