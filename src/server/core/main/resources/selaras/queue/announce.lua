-- Records a heartbeat of a node, and removes the nodes that have sent none for silence_ms.
--   MEMBERS    sorted set: node id, scored by the time in ms of its latest heartbeat
--   in_memory  if set, the heartbeat reaches neither the append-only file nor the replicas, and so costs no sync
-- Returns 1 if the node's previous heartbeat was still there, else 0; and then the id of each live node, including this
-- one, with the fraction of its score. That tells the release of the node: .99609375 for 0.11, .9921875 for 0.10, and
-- less for earlier ones. A later release takes a greater fraction. The reply has no times, so it seldom changes.
local now, now_text = require('store/clock')()
if args.in_memory then
  pcall(redis.set_repl, redis.REPL_NONE) -- a managed service may refuse it
end
redis.call('ZREMRANGEBYSCORE', args.MEMBERS, '-inf', now - args.silence_ms)
-- removes heartbeats from before the clock went back, as it may after a failover; live nodes send new ones
redis.call('ZREMRANGEBYSCORE', args.MEMBERS, '(' .. now_text, '+inf')
local added = redis.call('ZADD', args.MEMBERS, string.format('%.0f.99609375', now - 1), args.node)
local scored, names, fractions = redis.call('ZRANGE', args.MEMBERS, 0, -1, 'WITHSCORES'), {}, {}
for i = 1, #scored, 2 do
  names[#names + 1], fractions[scored[i]] = scored[i], tostring(scored[i + 1] % 1)
end
table.sort(names)
local reply = {1 - added}
for _, name in ipairs(names) do
  reply[#reply + 1], reply[#reply + 2] = name, fractions[name]
end
return reply
