-- Creates a queue if it does not exist.
-- Uses    queue/catalog, queue/creator
-- Returns the definition of the queue, '' if the maximum number of queues is reached, or 'share' if the principal has
--         its maximum number of queues
local CREATORS = KEYS[3] -- see creator.lua
local queue = ARGV[1] -- the name of the queue
local queues_max = tonumber(ARGV[2]) -- the maximum number of queues
local definition = ARGV[3] -- that of a new queue
local creator = ARGV[4] -- the principal that creates it
local share = ARGV[5] -- the maximum number of queues of this principal

local known = redis.call('HGET', DEFINITIONS, queue)
if known then
  return known
end
if redis.call('ZCARD', NAMES) >= queues_max then
  return ''
end
if not may_create(CREATORS, queue, creator, share) then
  return 'share'
end
redis.call('ZADD', NAMES, 0, queue)
redis.call('HSET', DEFINITIONS, queue, definition)
return definition
