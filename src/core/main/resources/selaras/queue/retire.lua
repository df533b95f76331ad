-- Takes a queue without a definition out of the catalog, or puts such a queue back.
-- Returns 1 if it has done so, else 0
local c = require('queue/catalog').open(KEYS)
local CREATORS = KEYS[3] -- see queue/catalog
local RETIRED = KEYS[4] -- hash: name -> <ms when it was taken out> <partitions> <ordering> <creator>
local queue = ARGV[1] -- the name of the queue
local is_back = ARGV[2] == '1'

local known = redis.call('HGET', c.DEFINITIONS, queue)
if is_back then
  local entry, creator = string.match(redis.call('HGET', RETIRED, queue) or '', '^%d+ (%S+ %S+) (.*)$')
  if not entry then
    return known and 1 or 0
  end
  redis.call('HDEL', RETIRED, queue)
  if not known then
    redis.call('ZADD', c.NAMES, 0, queue)
    redis.call('HSET', c.DEFINITIONS, queue, entry)
  end
  if not known and creator ~= '' then
    redis.call('HSET', CREATORS, queue, creator)
  end
  return 1
elseif not known or not string.match(known, '^%d+ %l+$') then
  return 0
end
local _, now = require('store/clock').now()
redis.call('HSET', RETIRED, queue, now .. ' ' .. known .. ' ' .. (redis.call('HGET', CREATORS, queue) or ''))
redis.call('HDEL', c.DEFINITIONS, queue)
redis.call('HDEL', CREATORS, queue)
redis.call('ZREM', c.NAMES, queue)
return 1
