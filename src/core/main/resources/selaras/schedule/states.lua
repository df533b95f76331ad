-- Reads the states of all schedules.
-- Uses    schedule/prelude
-- Returns the time, and a list with the name and the state of each
return {now, redis.call('HGETALL', STATES)}
