-- Notes that a temporary queue is about to be subscribed to a topic.
-- Returns 'done', 'ended', or 'too many'
local temporaries = require 'temporary/temporaries'

local t = temporaries.open(KEYS)
local queue, topic = ARGV[1], ARGV[2]
local most = tonumber(ARGV[3]) -- the maximum number of links of a queue

local link = queue .. '\n' .. topic
if not redis.call('ZSCORE', t.LEASES, queue) then
  return 'ended'
end
if not redis.call('ZSCORE', t.LINKS, link)
  and redis.call('ZLEXCOUNT', t.LINKS, temporaries.links_of(queue)) >= most then
  return 'too many'
end
redis.call('ZADD', t.LINKS, 0, link)
return 'done'
