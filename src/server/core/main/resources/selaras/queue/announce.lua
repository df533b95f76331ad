-- Records a heartbeat of a node, and removes the nodes that have sent none for silence_ms.
--   MEMBERS  sorted set: node id, scored by the time in ms of its latest heartbeat
-- Returns the id and the score of each live node, including this one. The fraction of a score tells the release of the
-- node: .9921875 for 0.10, .984375 for 0.9, and less for earlier ones. A later release takes a greater fraction.
local now, now_text = require('store/clock')()
redis.call('ZADD', args.MEMBERS, string.format('%.0f.9921875', now - 1), args.node)
redis.call('ZREMRANGEBYSCORE', args.MEMBERS, '-inf', now - args.silence_ms)
-- removes heartbeats from before the clock went back, as it may after a failover; live nodes send new ones
redis.call('ZREMRANGEBYSCORE', args.MEMBERS, '(' .. now_text, '+inf')
return redis.call('ZRANGE', args.MEMBERS, 0, -1, 'WITHSCORES')
