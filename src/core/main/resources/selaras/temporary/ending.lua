-- Functions that end temporaries.
-- Uses    temporary/prelude

-- What the caller has to remove: for each a list of its name and the topics to which it may be subscribed.
local remains = {}

-- linger_ms  the time between the two removals of the data of what has ended
local function leave_remains(name, linger_ms)
  redis.call('ZADD', ENDED, now + linger_ms, name)
  local its = {name}
  for _, link in ipairs(redis.call('ZRANGEBYLEX', LINKS, links_of(name))) do
    its[#its + 1] = string.sub(link, #name + 2)
  end
  remains[#remains + 1] = its
end

-- Ends a temporary if it exists. With its last consumer, a subscription ends that is not durable.
local function finish(name, linger_ms)
  if redis.call('ZREM', LEASES, name) == 0 then
    return
  end
  local principal = redis.call('HGET', CREATORS, name) or ''
  redis.call('HDEL', CREATORS, name)
  if redis.call('HINCRBY', COUNTS, principal, -1) < 1 then
    redis.call('HDEL', COUNTS, principal)
  end
  redis.call('SREM', TOPICS, name)
  leave_remains(name, linger_ms)

  local field = redis.call('HGET', CONSUMERS, name)
  local it = read_named(field)
  redis.call('HDEL', CONSUMERS, name)
  if it and it.consumers == 1 and not it.durable then
    redis.call('HDEL', NAMED, field)
    finish(it.queue, linger_ms)
  elseif it then
    it.consumers = it.consumers - 1
    redis.call('HSET', NAMED, field, cjson.encode(it))
  end
end
