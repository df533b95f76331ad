-- Housekeeping: makes messages ready again whose lease or delay has ended, and turns messages that were delivered too
-- often into dead letters. It removes messages that have expired, or waited for longer than the queue keeps them. Every
-- ten seconds it also samples the totals, from which stats.lua computes the rates, and removes what belongs to no
-- message.
-- Uses    queue/put-back, queue/message, queue/discard
-- Calls   queue/expire, pace/sort-in
-- Returns how many messages were moved or removed
local at_most = ARGV[1] -- how many leased messages to move, how many delayed ones, and how many old ones to remove
local max_deliveries = ARGV[2] -- the deliveries after which a message becomes a dead letter
local retention_ms = tonumber(ARGV[3] or '') -- the time after which a ready message is removed; '' or nil for never
local key_limits = ARGV[4] -- see pace/tend.lua; nil if the caller tends the lanes itself
local SAMPLE_MS = 10000
local LEFTOVERS_AT_ONCE = 1000
local LEFTOVERS_MS = 30 * 86400000 -- in case that a node of an earlier release deletes the queue, but not such a key

local function remove_leftovers(hash)
  if redis.call('EXISTS', hash) == 1 then
    for _, seq in ipairs(redis.call('HRANDFIELD', hash, LEFTOVERS_AT_ONCE)) do
      if redis.call('HEXISTS', BODY, seq) == 0 and redis.call('HEXISTS', LETTERS, seq) == 0 then
        redis.call('HDEL', hash, seq)
      end
    end
  end
end

local function remove_leftover_terms()
  if redis.call('EXISTS', BODY) == 0 then
    redis.call('UNLINK', HAS_TERMS, EXPIRIES)
  end
  for _, seq in ipairs(redis.call('ZRANDMEMBER', EXPIRIES, LEFTOVERS_AT_ONCE)) do
    if redis.call('HEXISTS', BODY, seq) == 0 then
      redis.call('ZREM', EXPIRIES, seq)
    end
  end
end

local has_terms = exists(HAS_TERMS)
local totals = redis.call('HMGET', COUNTS, 'sequence', 'delivered', 'acknowledged', 'newer', 'lanes')
if totals[1] then
  local newer = totals[4]
  if not newer or now - tonumber(string.match(newer, '^%d+')) >= SAMPLE_MS then
    local sample = table.concat({NOW, totals[1], totals[2] or '0', totals[3] or '0'}, ':')
    redis.call('HSET', COUNTS, 'older', newer or '', 'newer', sample)
    redis.call('PERSIST', EXTRAS) -- release 0.3 lets it expire, but properties must last as long as their messages
    redis.call('PEXPIRE', DUE, LEFTOVERS_MS)
    remove_leftovers(EXTRAS)
    remove_leftovers(DUE)
    remove_leftovers(ERRORS)
    remove_leftovers(EXCUSED)
    if has_terms then
      remove_leftover_terms()
    end
  end
end
local moved = move_due(LEASED, at_most, max_deliveries) + move_due(DELAYED, at_most, max_deliveries)
if has_terms then
  local expired = redis.call('ZRANGEBYSCORE', EXPIRIES, '-inf', NOW, 'LIMIT', '0', at_most)
  expire(KEYS, expired)
  moved = moved + #expired
end
if key_limits and (key_limits ~= '' or totals[5]) then
  moved = moved + sort_in(KEYS, {key_limits})
end
if not retention_ms then
  return moved
end
local oldest_kept = now - retention_ms

-- Removes a ready message if it was produced too long ago. If it is in FRESH, it must be the first one there.
local function remove_if_old(seq, from)
  if not seq then
    return false
  end
  local packed = redis.call('HGET', BODY, seq)
  if packed then
    local _, produced, key = unpack_message(packed)
    if tonumber(produced) >= oldest_kept then
      return false
    end
    let_next(seq, key)
  end
  if from == FRESH then
    redis.call('LPOP', FRESH)
  else
    redis.call('ZREM', AGAIN, seq)
  end
  if has_terms then
    redis.call('ZREM', EXPIRIES, seq)
  end
  discard({seq})
  return true
end

local removed, most = 0, tonumber(at_most)
while removed < most and remove_if_old(redis.call('LINDEX', FRESH, '0'), FRESH) do
  removed = removed + 1
end
-- A message whose delay has ended lately stays, however old it is. Younger ones behind it may have to go.
for level = has_terms and -5 or 0, has_terms and 4 or 0 do
  local spared = 0
  while removed < most and spared < most do
    local seq = redis.call('ZRANGEBYSCORE', AGAIN, level * LEVEL, (level + 1) * LEVEL, 'LIMIT', spared, 1)[1]
    if seq and tonumber(redis.call('HGET', DUE, seq) or 0) >= oldest_kept then
      spared = spared + 1
    elseif remove_if_old(seq, AGAIN) then
      removed = removed + 1
    else
      break
    end
  end
end
return moved + removed
