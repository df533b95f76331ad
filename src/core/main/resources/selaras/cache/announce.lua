-- Registers a node as one that may serve copies, for a limited time.
local NODES = KEYS[1] -- the registered nodes: a sorted set, scored by the time in ms when each registration ends
local own_node = ARGV[1]
local duration_ms = ARGV[2] -- how long the registration lasts

local now = require('store/clock').now()
redis.call('ZREMRANGEBYSCORE', NODES, '-inf', now)
redis.call('ZADD', NODES, now + duration_ms, own_node)
-- Redis's clock can go back when a replica takes over. Registrations from before that would last too long, so they
-- are shortened to the duration of a new one.
for _, node in ipairs(redis.call('ZRANGEBYSCORE', NODES, '(' .. now + duration_ms, '+inf')) do
  redis.call('ZADD', NODES, now + duration_ms, node)
end
return 1
