-- Ends the subscription of a queue.
-- Returns 1, or 0 if the queue was not subscribed
local log = require 'topic/log'

local p = log.open(KEYS)
local queue = ARGV[1]

local it = log.position(p, redis.call('HGET', p.CURRENT, queue))
if it then
  log.end_subscription(p, it)
end
return it and 1 or 0
