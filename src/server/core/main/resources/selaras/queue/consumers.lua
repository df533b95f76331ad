-- Notes that a consumer has asked for messages of a queue. Without one, it lists those of the last remember_ms.
--   CONSUMERS  sorted set of at most max members: <consumer><line feed><queue>, scored by the ms when it was noted
-- Returns for a list, for each consumer: its text, and the ms since it was noted
-- Without a queue, it returns the queues that have such a consumer
local now = require('store/clock')()
local since, out = now - args.remember_ms, {}
if not args.queue then
  local is_listed = {}
  for _, member in ipairs(redis.call('ZRANGEBYSCORE', args.CONSUMERS, since, '+inf')) do
    local queue = string.sub(member, string.find(member, '\n', 1, true) + 1)
    if not is_listed[queue] then
      is_listed[queue], out[#out + 1] = true, queue
    end
  end
  return out
end
local ending = '\n' .. args.queue
if args.consumer then
  redis.call('ZREMRANGEBYSCORE', args.CONSUMERS, '-inf', since)
  redis.call('ZADD', args.CONSUMERS, now, args.consumer .. ending)
  redis.call('ZREMRANGEBYRANK', args.CONSUMERS, 0, -1 - args.max)
  require('store/lifetimes').keep_for(args.CONSUMERS, args.remember_ms)
  return out
end
local all = redis.call('ZREVRANGEBYSCORE', args.CONSUMERS, '+inf', since, 'WITHSCORES')
for i = 1, #all, 2 do
  local consumer, rest = string.match(all[i], '^([^\n]*)(.*)$')
  if rest == ending then
    out[#out + 1], out[#out + 2] = consumer, math.max(0, now - all[i + 1])
  end
end
return out
