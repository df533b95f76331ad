-- Notes that a temporary queue is about to be subscribed to a topic.
-- Uses    temporary/prelude
-- Returns 'done', 'ended', or 'too many'
local queue, topic = ARGV[1], ARGV[2]
local most = tonumber(ARGV[3]) -- the maximum number of links of a queue

local link = queue .. '\n' .. topic
if not redis.call('ZSCORE', LEASES, queue) then
  return 'ended'
end
if not redis.call('ZSCORE', LINKS, link) and redis.call('ZLEXCOUNT', LINKS, links_of(queue)) >= most then
  return 'too many'
end
redis.call('ZADD', LINKS, 0, link)
return 'done'
