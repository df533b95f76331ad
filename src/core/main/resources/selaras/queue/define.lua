-- Creates a queue or changes its definition. The first two words of a definition can never change.
-- Returns {'created', definition}, {'changed', definition}, or {'placed otherwise', existing definition}; or a
--         temporary refusal, which is not remembered: {'deleting'}, {'too many'}, or {'share'} if the principal has
--         its maximum number of queues
local catalog = require 'queue/catalog'

local c = catalog.open(KEYS)
local ANSWER = KEYS[3] -- the remembered answer
local CREATORS = KEYS[4] -- see queue/catalog
local queue = ARGV[1] -- the name of the queue
local queues_max = tonumber(ARGV[2]) -- the maximum number of queues
local wanted = ARGV[3] -- the new definition
local answer_ms = ARGV[4] -- how long the answer is remembered
local creator = ARGV[5] -- the principal that creates the queue
local share = ARGV[6] -- the maximum number of queues of this principal
local may_change = ARGV[7] == '1' -- whether an existing queue gets the new definition

local before = redis.call('GET', ANSWER)
if before then
  return cjson.decode(before)
end
local function remember(...)
  redis.call('SET', ANSWER, cjson.encode({...}), 'PX', answer_ms)
  return {...}
end
local function placement_of(definition)
  return string.match(definition, '^%S+ %S+')
end

local known = redis.call('HGET', c.DEFINITIONS, queue)
if known and string.match(known, '^deleting ') then
  return {'deleting'}
end
if known and placement_of(known) ~= placement_of(wanted) then
  return remember('placed otherwise', known)
end
if known and not may_change then
  return remember('changed', known)
end
if not known and redis.call('ZCARD', c.NAMES) >= queues_max then
  return {'too many'}
end
if not known and not catalog.record_creator(c, CREATORS, queue, creator, share) then
  return {'share'}
end
redis.call('ZADD', c.NAMES, 0, queue)
redis.call('HSET', c.DEFINITIONS, queue, wanted)
return remember(known and 'changed' or 'created', wanted)
