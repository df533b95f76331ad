-- Adds a consumer to a named subscription, which is created or replaced if need be. The caller subscribes its queue.
-- Returns 'joined', the queue, and the remains (temporaries.lua) of a replaced subscription; or only a refusal: one of
--         temporaries.lua, 'ended' for a late repetition, 'other kind', 'in use' or 'in use otherwise'
local temporaries = require 'temporary/temporaries'

local t = temporaries.open(KEYS)
local linger_ms = ARGV[1] -- see temporaries.lua
local field, consumer, principal, lease_ms = ARGV[2], ARGV[3], ARGV[4], ARGV[5]
local topic, filter, durable, shared = ARGV[6], ARGV[7], ARGV[8] == '1', ARGV[9] == '1'
local new_queue = ARGV[10] -- the queue if the subscription is new
local most, share = tonumber(ARGV[11]), tonumber(ARGV[12]) -- as in create.lua

local it = temporaries.read_named(t, field)
if redis.call('ZSCORE', t.ENDED, consumer) then
  return {'ended'}
end
local is_same = it and it.topic == topic and it.filter == filter
if it and it.shared ~= shared then
  return {'other kind'}
end
if is_same and redis.call('HEXISTS', t.CONSUMERS, consumer) == 1 then
  return {'joined', it.queue, t.remains}
end
if it and it.consumers > 0 and not (shared and is_same) then
  return {shared and 'in use otherwise' or 'in use'}
end
local refused = temporaries.refusal(t, principal, (is_same or durable) and 1 or 2, most, share)
if refused then
  return {refused}
end

if not is_same then
  if it then
    temporaries.leave_remains(t, it.queue, linger_ms)
  end
  if not durable then
    temporaries.add(t, new_queue, principal, 'inf')
  end
  redis.call('ZADD', t.LINKS, 0, new_queue .. '\n' .. topic)
  it = {topic = topic, filter = filter, durable = durable, shared = shared, queue = new_queue, consumers = 0}
end
it.consumers = it.consumers + 1
redis.call('HSET', t.NAMED, field, cjson.encode(it))
redis.call('HSET', t.CONSUMERS, consumer, field)
temporaries.add(t, consumer, principal, t.now + lease_ms)
return {'joined', it.queue, t.remains}
