-- Adds an event, and removes the oldest ones.
-- Returns 1
local EVENTS = KEYS[1] -- sorted set: <ms> <node> <text>, scored by the ms
local at, event = ARGV[1], ARGV[2]
local most, keep_ms = ARGV[3], ARGV[4]

redis.call('ZADD', EVENTS, at, event)
redis.call('ZREMRANGEBYRANK', EVENTS, 0, -1 - most)
redis.call('PEXPIRE', EVENTS, keep_ms)
return 1
