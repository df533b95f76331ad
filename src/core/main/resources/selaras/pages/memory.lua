-- Estimates the memory of a partition whose texts are in pages, or may go there. Only its order stays in Redis, and
-- the texts that cannot leave. The field share of COUNTS has the bytes that its order may take, while it has pages.
local memory = {}
local IN_LIST, IN_INDEX, IN_HASH, IN_SORTED_SET = 5, 3, 60, 100
local PER_RUN = 4 -- a run of pace/backlog takes as much as so many members of a sorted set

local function sorted_bytes(p)
  if redis.call('EXISTS', p.AGAIN, p.DELAYED, p.TAILS, p.NAMED) == 0 then
    return 0
  end
  local sorted = redis.call('ZCARD', p.AGAIN) + redis.call('ZCARD', p.DELAYED) + redis.call('ZCARD', p.EXPIRIES)
    + redis.call('ZCARD', p.LINED) + redis.call('ZCARD', p.FOLLOWS) + PER_RUN * redis.call('ZCARD', p.BACKLOG)
  local hashed = redis.call('HLEN', p.NEXT) + redis.call('HLEN', p.TAILS) + redis.call('HLEN', p.NAMED)
    + redis.call('HLEN', p.PLACES)
  return sorted * IN_SORTED_SET + hashed * IN_HASH
end

-- The order of plain messages counts only half: it is all that bounds a backlog on disks, and a share is far from all
-- of Redis.
local function order_bytes(p, messages, index_bytes)
  return math.floor((messages * IN_LIST + index_bytes) / 2) + sorted_bytes(p)
    + redis.call('ZCARD', p.PAGES) * (IN_SORTED_SET + 2 * IN_HASH)
end

-- Returns the bytes that count against the share of the memory.
-- usage  see bytes.usage
function memory.used(p, usage)
  if not usage.paged then
    return usage.bytes
  end
  local paged_bytes, index_bytes = unpack(redis.call('HMGET', p.COUNTS, 'paged_bytes', 'index_bytes'))
  return math.max(0, usage.bytes - paged_bytes) + order_bytes(p, usage.paged, index_bytes or 0)
end

-- Returns what would count if all messages were paged, with the dead letters and without them.
function memory.lasting(p, usage)
  local dead_bytes, index_bytes = unpack(redis.call('HMGET', p.COUNTS, 'dead_bytes', 'index_bytes'))
  local order = order_bytes(p, usage.messages, (index_bytes or 0) + (usage.messages - (usage.paged or 0)) * IN_INDEX)
  return order + (dead_bytes or 0), order
end

-- Sorting a paged backlog into lanes or chains takes forty times its memory, and no send is there to be refused.
-- Returns whether so many sorted messages fill the share.
function memory.is_filled_by(p, count)
  local UNTIL_KNOWN = 16000000
  local share = tonumber(redis.call('HGET', p.COUNTS, 'share') or UNTIL_KNOWN)
  return share > 0 and count * (2 * IN_SORTED_SET + IN_HASH) >= share
end

return memory
