-- Subscribes a queue from the next message on, unless its subscription has changed since the caller read it. Its
-- former subscription ends with the latest message.
-- Returns 'done', 'changed' if the topic is gone or the subscription is not as expected, or 'too many'
local log = require 'topic/log'

local p = log.open(KEYS)
local queue = ARGV[1]
local expected = ARGV[2] -- the definition that the caller has read, or '' for none
local definition = ARGV[3]
local id = ARGV[4] -- that of the new subscription
local most = tonumber(ARGV[5]) -- the maximum number of subscriptions; as many again may have ended and not caught up

local before = log.position(p, redis.call('HGET', p.CURRENT, queue))
local known = before and redis.call('HGET', p.SUBSCRIPTIONS, before.id) or ''
if known == definition then
  return 'done'
end
if known ~= expected or redis.call('HEXISTS', p.COUNTS, 'definition') == 0 then
  return 'changed'
end
if not before and redis.call('HLEN', p.CURRENT) >= most or redis.call('HLEN', p.POSITIONS) >= 2 * most then
  return 'too many'
end
if before then
  log.end_subscription(p, before)
end
redis.call('HSET', p.SUBSCRIPTIONS, id, definition)
redis.call('HSET', p.CURRENT, queue, id)
local seq = redis.call('HGET', p.COUNTS, 'sequence')
log.write_position(p, {id = id, seq = seq, number = p.published, state = 'ok', queue = queue})
return 'done'
