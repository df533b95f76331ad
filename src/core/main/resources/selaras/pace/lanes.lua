-- Sorts the ready messages of a partition into one lane for each key, so that a key which has to wait costs the others
-- nothing. Messages without a key share a lane, which has no limits.
--
-- The lanes are only an index: a ready message stays in AGAIN, where all other scripts find it. Whoever makes a message
-- ready, or ends its lease, calls refile.lua; tend.lua finds the new ones. The index can be dropped at any time.
--
-- The place of a ready message is <key>\1<its score in AGAIN, as a text that sorts alike><sequence>. That of a leased
-- one is <key>\1, and exists only if the leases of a key are limited. A key with ready messages is in TURNS, or in
-- WAKES, or in neither while it has the maximum number of leases.
-- Uses    pace/keys, pace/rate, queue/terms, queue/message
local limits = {}
local bytes_read = 0 -- the size of the messages whose keys were looked up

-- text  <the maximum number of leases of a key, or 0> <1 if keys take turns> <the rate of a key, or nothing>; or ''
local function adopt_limits(text)
  local leases_max, turns, rate = string.match(text or '', '^(%d+) (%d) (.*)$')
  limits.text, limits.leases_max, limits.takes_turns = text, tonumber(leases_max or 0), turns == '1'
  limits.rate = parse_rate(rate or '')
end
adopt_limits(redis.call('HGET', LANES, 'limits'))

local function place_of(key, seq, score)
  return key .. string.format('\1%d%019.5f', math.floor(score / LEVEL) + 5, score % LEVEL) .. seq
end

-- Returns the key of a place, and the sequence if it is that of a ready message.
local function unpack_place(place)
  local RANK_BYTES = 20
  local at = string.find(place, '\1', 1, true)
  return string.sub(place, 1, at - 1), at < #place and string.sub(place, at + 1 + RANK_BYTES)
end

local function key_of(seq, place)
  if place then
    return (unpack_place(place))
  end
  local packed = redis.call('HGET', BODY, seq)
  bytes_read = bytes_read + #(packed or '')
  return packed and select(3, unpack_message(packed)) or ''
end

local function first_place(key)
  return redis.call('ZRANGEBYLEX', LINED, '[' .. key .. '\1', '(' .. key .. '\2', 'LIMIT', '0', '1')[1]
end

-- Returns when the hold of a key ends, and its bucket.
local function read_clock(key)
  local held_until, bucket = string.match(redis.call('HGET', CLOCKS, key) or '0:', '^(%d+):(.*)$')
  return tonumber(held_until), bucket
end

local function write_clock(key, held_until, bucket)
  local rate = limits.rate
  local full_at = rate and time_of_permits(rate, permits_in(rate, bucket), rate.capacity) or 0
  redis.call('HSET', CLOCKS, key, string.format('%.0f:%s', held_until, bucket))
  redis.call('ZADD', IDLE, math.max(held_until, full_at), key)
end

-- Returns from when a key may deliver; math.huge if it has to wait for the end of a lease.
local function free_at(key)
  if key == '' then
    return 0
  elseif limits.leases_max > 0 and tonumber(redis.call('HGET', BUSY, key) or 0) >= limits.leases_max then
    return math.huge
  end
  local held_until, bucket = read_clock(key)
  return math.max(held_until, limits.rate and time_of_permits(limits.rate, permits_in(limits.rate, bucket), 1) or 0)
end

-- Returns the score of a key in TURNS: that of its first message, or else its priority and the key's ticket.
local function turn_of(key, first, has_had_turn)
  local level, order = string.match(first, '\1(%d)(%d+%.%d%d%d%d%d)')
  if limits.takes_turns then
    local before = not has_had_turn and redis.call('ZSCORE', TURNS, key)
    order = before and before % LEVEL or redis.call('HINCRBY', LANES, 'ticket', '1')
  end
  return (level - 5) * LEVEL + order
end

-- Puts a key into TURNS or WAKES, or takes it out, after anything about it has changed.
local function line_up(key, has_had_turn)
  local first = first_place(key)
  local at = first and free_at(key) or math.huge
  if at > now then
    redis.call('ZREM', TURNS, key)
    if at == math.huge then
      redis.call('ZREM', WAKES, key)
    elseif redis.call('ZADD', WAKES, at, key) == 1 and not has_had_turn then
      announce() -- a consume call tells the waiting consumers when to come back
    end
    if not first then
      redis.call('SREM', SOUGHT, key)
    end
  elseif redis.call('ZADD', TURNS, string.format('%.17g', turn_of(key, first, has_had_turn)), key) == 1 then
    redis.call('ZREM', WAKES, key)
    if redis.call('SREM', SOUGHT, key) == 1 then
      redis.call('UNLINK', RETURNS) -- all searches start anew, and find the messages that they were refused
    end
    announce()
  end
end

-- Moves a message from one place to another. Either may be false. Returns whether its key has to be lined up again.
local function move(seq, key, old, new)
  local lease = key .. '\1'
  local leases_left = old == lease and redis.call('HINCRBY', BUSY, key, '-1')
  if leases_left and leases_left <= 0 then
    redis.call('HDEL', BUSY, key)
  elseif old and old ~= lease then
    redis.call('ZREM', LINED, old)
  end
  if new == lease then
    redis.call('HINCRBY', BUSY, key, '1')
  elseif new then
    redis.call('ZADD', LINED, '0', new)
  end
  if new then
    redis.call('HSET', PLACES, seq, new)
  elseif old then
    redis.call('HDEL', PLACES, seq)
  end
  return new or not leases_left or leases_left + 1 >= limits.leases_max
end

local function place_of_lease(key)
  return limits.leases_max > 0 and key ~= '' and key .. '\1'
end

-- Gives messages the places that fit their states. Returns how many it has looked at before it had read bytes_max.
local function file_messages(seqs, bytes_max)
  local keys, has_changed, count = {}, {}, 0
  while seqs[count + 1] and bytes_read < bytes_max do
    count = count + 1
    local seq = seqs[count]
    local old, score = redis.call('HGET', PLACES, seq), redis.call('ZSCORE', AGAIN, seq)
    local is_leased = not score and limits.leases_max > 0 and redis.call('ZSCORE', LEASED, seq)
    local key = (old or score or is_leased) and key_of(seq, old)
    local new = score and place_of(key, seq, score) or is_leased and place_of_lease(key)
    if new ~= old and move(seq, key, old, new) then
      keys[#keys + 1] = not has_changed[key] and key or nil
      has_changed[key] = true
    end
  end
  for _, key in ipairs(keys) do
    line_up(key)
  end
  return count
end
