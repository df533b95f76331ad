-- Notes a worker pool. Without one, it lists those of the last remember_ms.
--   POOLS  hash of at most max entries and max_bytes: id -> description. The pools that were noted longest ago give way
--   SEEN   sorted set of the same ids, scored by the ms when each was noted
-- Returns for a list, for each pool, the latest first: its description, and the ms since it was noted
local lifetimes = require 'store/lifetimes'

local now = require('store/clock')()
local since, out = now - args.remember_ms, {}

local function trim()
  local all, bytes = redis.call('ZREVRANGE', args.SEEN, 0, -1, 'WITHSCORES'), 0
  for i = 1, #all, 2 do
    bytes = bytes + redis.call('HSTRLEN', args.POOLS, all[i])
    if i > 2 * args.max or bytes > args.max_bytes or tonumber(all[i + 1]) < since then
      redis.call('ZREM', args.SEEN, all[i])
      redis.call('HDEL', args.POOLS, all[i])
    end
  end
end

if not args.pool then
  local all = redis.call('ZREVRANGEBYSCORE', args.SEEN, '+inf', since, 'WITHSCORES')
  for i = 1, #all, 2 do
    local pool = redis.call('HGET', args.POOLS, all[i])
    if pool then
      out[#out + 1], out[#out + 2] = pool, math.max(0, now - all[i + 1])
    end
  end
elseif #args.pool <= args.max_bytes / 4 then
  redis.call('ZADD', args.SEEN, now, args.id)
  if redis.call('HGET', args.POOLS, args.id) ~= args.pool then
    redis.call('HSET', args.POOLS, args.id, args.pool)
    trim()
  end
  lifetimes.keep_for(args.POOLS, args.remember_ms)
  lifetimes.keep_for(args.SEEN, args.remember_ms)
end
return out
