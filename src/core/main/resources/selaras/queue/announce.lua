-- Records a heartbeat of a node, and returns the live nodes.
-- Returns the id and the score of each live node, including this one. The fraction of a score tells the release of the
-- node: .875 for 0.6, .75 for 0.5, and less for earlier ones. A later release takes a greater fraction.
local members = KEYS[1] -- sorted set: node id, scored by the time in ms of its latest heartbeat
local node = ARGV[1] -- the id of this node
local silence_ms = tonumber(ARGV[2]) -- the time without a heartbeat after which a node counts as dead

local clock = redis.call('TIME')
local now = tonumber(clock[1]) * 1000 + math.floor(tonumber(clock[2]) / 1000)
redis.call('ZADD', members, string.format('%.0f.875', now - 1), node)
redis.call('ZREMRANGEBYSCORE', members, '-inf', now - silence_ms)
-- removes heartbeats from before the clock went back, as it may after a failover; live nodes send new ones
redis.call('ZREMRANGEBYSCORE', members, '(' .. now, '+inf')
return redis.call('ZRANGE', members, 0, -1, 'WITHSCORES')
