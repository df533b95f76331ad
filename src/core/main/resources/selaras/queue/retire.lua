-- Takes a queue without a definition out of the catalog, or puts such a queue back.
-- Uses    queue/catalog, queue/clock
-- Returns 1 if it has done so, else 0
local CREATORS = KEYS[3] -- see creator.lua
local RETIRED = KEYS[4] -- hash: name -> <ms when it was taken out> <partitions> <ordering> <creator>
local queue = ARGV[1] -- the name of the queue
local is_back = ARGV[2] == '1'

local known = redis.call('HGET', DEFINITIONS, queue)
if is_back then
  local entry, creator = string.match(redis.call('HGET', RETIRED, queue) or '', '^%d+ (%S+ %S+) (.*)$')
  if not entry then
    return known and 1 or 0
  end
  redis.call('HDEL', RETIRED, queue)
  if not known then
    redis.call('ZADD', NAMES, 0, queue)
    redis.call('HSET', DEFINITIONS, queue, entry)
  end
  if not known and creator ~= '' then
    redis.call('HSET', CREATORS, queue, creator)
  end
  return 1
elseif not known or not string.match(known, '^%d+ %l+$') then
  return 0
end
redis.call('HSET', RETIRED, queue, NOW .. ' ' .. known .. ' ' .. (redis.call('HGET', CREATORS, queue) or ''))
redis.call('HDEL', DEFINITIONS, queue)
redis.call('HDEL', CREATORS, queue)
redis.call('ZREM', NAMES, queue)
return 1
