-- Creates a queue if it does not exist.
-- Returns the definition of the queue, '' if the maximum number of queues is reached, or 'share' if the principal has
--         its maximum number of queues
local catalog = require 'queue/catalog'

local c = catalog.open(KEYS)
local CREATORS = KEYS[3] -- see queue/catalog
local queue = ARGV[1] -- the name of the queue
local queues_max = tonumber(ARGV[2]) -- the maximum number of queues
local definition = ARGV[3] -- that of a new queue
local creator = ARGV[4] -- the principal that creates it
local share = ARGV[5] -- the maximum number of queues of this principal

local known = redis.call('HGET', c.DEFINITIONS, queue)
if known then
  return known
end
if redis.call('ZCARD', c.NAMES) >= queues_max then
  return ''
end
if not catalog.record_creator(c, CREATORS, queue, creator, share) then
  return 'share'
end
redis.call('ZADD', c.NAMES, 0, queue)
redis.call('HSET', c.DEFINITIONS, queue, definition)
return definition
