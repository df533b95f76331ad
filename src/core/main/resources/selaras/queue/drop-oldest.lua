-- Removes the oldest ready messages, whatever their priority, until the others are within two limits. If none is ready,
-- it removes those that wait behind leased ones.
-- Uses    queue/ready, queue/message, queue/discard
-- Returns how many were removed
local count_max, bytes_max = ARGV[1], ARGV[2]
local AT_ONCE = 2000
local has_terms = redis.call('EXISTS', HAS_TERMS) == 1

local function is_over_limit()
  local count = redis.call('HLEN', BODY) + redis.call('ZCARD', DEAD)
  return count > count_max or count * (redis.call('HGET', COUNTS, 'size') or 0) > bytes_max
end

local function take_ready()
  local first_fresh = redis.call('LINDEX', FRESH, 0)
  local seq = first_fresh
  for level = has_terms and -5 or 0, has_terms and 4 or 0 do
    local first = redis.call('ZRANGEBYSCORE', AGAIN, level * LEVEL, (level + 1) * LEVEL, 'LIMIT', 0, 1)[1]
    seq = first and (not seq or tonumber(first) < tonumber(seq)) and first or seq
  end
  if seq and seq == first_fresh then
    redis.call('LPOP', FRESH)
  elseif seq then
    redis.call('ZREM', AGAIN, seq)
  end
  return seq
end

local function take_waiting()
  for _, leader in ipairs(redis.call('ZRANGE', LEASED, -20, -1)) do
    local seq = string.match(redis.call('HGET', NEXT, leader) or '', '^%d+')
    if seq and not redis.call('ZSCORE', LEASED, seq) then
      redis.call('ZADD', FOLLOWS, leader, seq) -- so that it can leave its chain
      noted[FOLLOWS] = true
      return seq
    end
  end
end

for dropped = 0, AT_ONCE - 1 do
  local seq = is_over_limit() and (take_ready() or take_waiting())
  if not seq then
    return dropped
  end
  local packed = redis.call('HGET', BODY, seq)
  if packed then
    local _, _, key = unpack_message(packed)
    let_next(seq, key)
  end
  redis.call('ZREM', EXPIRIES, seq)
  discard({seq})
end
return AT_ONCE
