-- Adds a consumer to a named subscription, which is created or replaced if need be. The caller subscribes its queue.
-- Uses    temporary/adding, temporary/ending
-- Returns 'joined', the queue, and the remains (ending.lua) of a replaced subscription; or only a refusal: one of
--         adding.lua, 'ended' for a late repetition, 'other kind', 'in use' or 'in use otherwise'
local linger_ms = ARGV[1] -- see ending.lua
local field, consumer, principal, lease_ms = ARGV[2], ARGV[3], ARGV[4], ARGV[5]
local topic, filter, durable, shared = ARGV[6], ARGV[7], ARGV[8] == '1', ARGV[9] == '1'
local new_queue = ARGV[10] -- the queue if the subscription is new
local most, share = tonumber(ARGV[11]), tonumber(ARGV[12]) -- as in create.lua

local it = read_named(field)
if redis.call('ZSCORE', ENDED, consumer) then
  return {'ended'}
end
local is_same = it and it.topic == topic and it.filter == filter
if it and it.shared ~= shared then
  return {'other kind'}
end
if is_same and redis.call('HEXISTS', CONSUMERS, consumer) == 1 then
  return {'joined', it.queue, remains}
end
if it and it.consumers > 0 and not (shared and is_same) then
  return {shared and 'in use otherwise' or 'in use'}
end
local refused = refusal(principal, (is_same or durable) and 1 or 2, most, share)
if refused then
  return {refused}
end

if not is_same then
  if it then
    leave_remains(it.queue, linger_ms)
  end
  if not durable then
    add(new_queue, principal, 'inf')
  end
  redis.call('ZADD', LINKS, 0, new_queue .. '\n' .. topic)
  it = {topic = topic, filter = filter, durable = durable, shared = shared, queue = new_queue, consumers = 0}
end
it.consumers = it.consumers + 1
redis.call('HSET', NAMED, field, cjson.encode(it))
redis.call('HSET', CONSUMERS, consumer, field)
add(consumer, principal, now + lease_ms)
return {'joined', it.queue, remains}
