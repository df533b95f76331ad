-- Starts and stops the lanes, sorts messages into them, and wakes the keys whose time has come.
--
-- A partition has lanes while its queue has limits or turns for keys, or a key is held. After a hold they stay until
-- the backlog is short, so that the next hold need not sort it again. The field lanes of COUNTS exists with them.
-- Lanes can start beside any backlog, which is filed a part at a time. Three fields of LANES say how far:
--   leases  the cursor in LEASED; missing when all leases are counted
--   rank    the score in AGAIN up to which the older messages are filed; missing when all are
--   sorted  the sequence up to which the newer messages are filed
-- Uses    pace/lanes, pace/wake-at, queue/batches
local FILED_AT_ONCE, KEYS_AT_ONCE, FILED_BYTES = 1000, 256, 4000000

local function drop_lanes()
  empty_lanes()
  redis.call('UNLINK', LANES, RETURNS)
  redis.call('HDEL', COUNTS, 'lanes')
  noted[LANES] = false
  announce()
end

local function start_lanes(text)
  drop_lanes()
  adopt_limits(text)
  split_batches(math.huge)
  local first_fresh = redis.call('LINDEX', FRESH, 0)
  local sorted = first_fresh and first_fresh - 1 or redis.call('HGET', COUNTS, 'sequence') or 0
  redis.call('HSET', LANES, 'limits', text, 'leases', '0', 'rank', '-inf', 'sorted', sorted)
  redis.call('HSET', COUNTS, 'lanes', 1)
  noted[LANES] = true
end

-- Returns the next cursor, or false at the end.
local function file_leases(cursor)
  local page, seqs = redis.call('ZSCAN', LEASED, cursor, 'COUNT', FILED_AT_ONCE), {}
  for i = 1, #page[2], 2 do
    seqs[#seqs + 1] = page[2][i]
  end
  return file_messages(seqs, bytes_read + FILED_BYTES) < #seqs and cursor or page[1] ~= '0' and page[1]
end

-- Returns the next rank, or false at the end. A page begins with the last message of the one before, since two
-- messages can have one score. The messages after sorted are left to file_newer.
local function file_older(rank, sorted)
  local page, seqs = redis.call('ZRANGEBYSCORE', AGAIN, rank, '+inf', 'WITHSCORES', 'LIMIT', 0, FILED_AT_ONCE), {}
  local scores = {}
  for i = 1, #page, 2 do
    if tonumber(page[i]) <= sorted then
      seqs[#seqs + 1], scores[#seqs + 1] = page[i], page[i + 1]
    end
  end
  local count = file_messages(seqs, bytes_read + FILED_BYTES)
  return count < #seqs and scores[count] or page[2 * FILED_AT_ONCE] or false
end

-- Moves new messages from FRESH to AGAIN, which changes no order, and files them. Returns the next value of sorted, and
-- whether there are more.
local function file_newer(sorted)
  local sequence, base = unpack(redis.call('HMGET', COUNTS, 'sequence', 'base'))
  local from, last = math.max(sorted, tonumber(base or 0)), tonumber(sequence or 0)
  local to, seqs, scored = math.min(last, from + FILED_AT_ONCE), {}, {}
  if to <= from then
    return sorted, false
  end
  for _, seq in ipairs(redis.call('LRANGE', FRESH, 0, to - from - 1)) do
    if tonumber(seq) <= to then
      scored[#scored + 1], scored[#scored + 2] = seq, seq
    end
  end
  call_with_all('ZADD', AGAIN, scored)
  redis.call('LTRIM', FRESH, #scored / 2, -1)
  for seq = from + 1, to do
    seqs[#seqs + 1] = string.format('%.0f', seq)
  end
  sorted = from + file_messages(seqs, bytes_read + FILED_BYTES)
  redis.call('HSET', LANES, 'sorted', sorted)
  return sorted, sorted < last
end

local function keep_cursor(field, cursor)
  if cursor then
    redis.call('HSET', LANES, field, cursor)
  else
    redis.call('HDEL', LANES, field)
  end
  return cursor
end

-- Returns whether there may be more such keys.
local function wake_and_forget_keys()
  local due = redis.call('ZRANGEBYSCORE', WAKES, '-inf', NOW, 'LIMIT', 0, KEYS_AT_ONCE)
  for _, key in ipairs(due) do
    line_up(key)
  end
  local idle = redis.call('ZRANGEBYSCORE', IDLE, '-inf', NOW, 'LIMIT', 0, KEYS_AT_ONCE)
  call_with_all('HDEL', CLOCKS, idle)
  call_with_all('ZREM', IDLE, idle)
  return #due == KEYS_AT_ONCE or #idle == KEYS_AT_ONCE
end

-- Returns false if the partition has no lanes any more. Else returns the three cursors, and in has_more whether work is
-- left for another call.
-- wanted  the limits of the queue's definition, as adopt_limits takes them; nil to keep the present ones
local function tend_lanes(wanted)
  wanted = wanted or limits.text
  local is_needless = wanted == '' and redis.call('EXISTS', CLOCKS) == 0
    and (limits.text ~= '' or redis.call('ZCARD', AGAIN) < FILED_AT_ONCE)
  if not wanted or is_needless then
    drop_lanes()
    return false
  elseif wanted ~= limits.text or redis.call('HEXISTS', COUNTS, 'lanes') == 0 then
    start_lanes(wanted)
  end
  local leases, rank, sorted = unpack(redis.call('HMGET', LANES, 'leases', 'rank', 'sorted'))
  local filed = {}
  filed.leases = leases and keep_cursor('leases', limits.leases_max > 0 and file_leases(leases))
  filed.rank = rank and tonumber(keep_cursor('rank', file_older(rank, tonumber(sorted))) or '')
  filed.sorted = tonumber(sorted)
  if not filed.rank then
    filed.sorted, filed.has_newer = file_newer(filed.sorted)
  end
  filed.has_more = wake_and_forget_keys() or filed.leases or filed.rank or filed.has_newer
  return filed
end

local function announce_next_wake()
  local first = redis.call('ZRANGE', WAKES, 0, 0, 'WITHSCORES')[2]
  if first then
    wake_at(math.max(now, tonumber(first)))
  end
end
