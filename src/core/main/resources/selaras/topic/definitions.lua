-- Reads the definitions of a topic and of one subscription.
-- Returns both, with '' for one that does not exist; then the number of subscriptions
local p = require('queue/partition').open(KEYS)
local queue = ARGV[1] -- the queue whose current subscription is wanted
local id = ARGV[2] -- or the id of the subscription; '' if the queue is given

id = id ~= '' and id or redis.call('HGET', p.CURRENT, queue) or ''
local topic, subscription = redis.call('HGET', p.COUNTS, 'definition'), redis.call('HGET', p.SUBSCRIPTIONS, id)
return {topic or '', subscription or '', redis.call('HLEN', p.CURRENT)}
