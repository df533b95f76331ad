-- Functions that make messages ready again, and that free leases.
-- Uses    queue/prelude, queue/clock, queue/terms
-- Calls   pace/refile

-- A plain queue has none of the keys for which a returning message looks. One command finds that out.
local function note_if_plain()
  if noted[LANES] == nil and redis.call('EXISTS', HAS_TERMS, FOLLOWS, RETURNS, LANES) == 0 then
    noted[HAS_TERMS], noted[FOLLOWS], noted[RETURNS], noted[LANES] = false, false, false, false
  end
end

-- Returns the message before this one in its chain, if this one was leased together with an earlier one; else false.
local function leader_of(seq)
  return exists(FOLLOWS) and redis.call('ZSCORE', FOLLOWS, seq)
end

-- Lets the time to live of a message apply again, which it does not during a lease. Returns the offset of its score.
local function resume_terms(seq)
  local offset, expires = terms_of(exists(HAS_TERMS) and redis.call('HGET', EXTRAS, seq))
  if expires then
    redis.call('ZADD', EXPIRIES, expires, seq)
  end
  return offset
end

-- Makes a message ready that is not new: it was returned to the queue, its lease or delay has ended, or it is the
-- next message with its key. No other function does this. A message that is not the first of its chain waits there.
local function make_ready(seq)
  local RETURNS_MAX = 500000
  note_if_plain()
  local offset = resume_terms(seq)
  if not leader_of(seq) then
    redis.call('ZADD', AGAIN, offset and offset + seq or seq, seq)
    if exists(RETURNS) and redis.call('RPUSHX', RETURNS, seq) > RETURNS_MAX then
      redis.call('UNLINK', RETURNS) -- all searches start anew
    end
    announce()
  end
  if exists(LANES) then
    refile(KEYS, {seq})
  end
end

-- Makes a returned message ready at a later time.
local function make_ready_at(seq, due)
  note_if_plain()
  resume_terms(seq)
  local before = leader_of(seq)
  if before then
    redis.call('HSET', NEXT, before, string.format('%s:%.0f', seq, due))
    redis.call('HSET', DUE, seq, due)
  else
    redis.call('ZADD', DELAYED, due, seq)
  end
  if exists(LANES) then
    refile(KEYS, {seq})
  end
end

-- Takes a message out of the middle or the end of its chain. Its value in NEXT, if any, goes to the one before it.
local function leave_chain(seq, key, before, waiting)
  redis.call('ZREM', FOLLOWS, seq)
  if waiting then
    redis.call('HDEL', NEXT, seq)
    redis.call('HSET', NEXT, before, waiting)
    redis.call('ZADD', FOLLOWS, 'XX', before, string.match(waiting, '^%d+'))
  else
    redis.call('HDEL', NEXT, before)
    redis.call('HSET', TAILS, key, before)
  end
end

-- Releases the next message with this key, after the given message was settled or became a dead letter. A delay of the
-- given message has held back the next one too, so this must run while the given one is still in DUE.
local function let_next(seq, key)
  if key == '' then
    return
  end
  local before, waiting = leader_of(seq), redis.call('HGET', NEXT, seq)
  if before then
    leave_chain(seq, key, before, waiting)
  elseif waiting then
    redis.call('HDEL', NEXT, seq)
    local after, due = string.match(waiting, '^(%d+):(%d+)$')
    local held_until = redis.call('HGET', DUE, seq)
    if held_until and tonumber(held_until) > tonumber(due) then
      redis.call('HSET', DUE, after, held_until)
    end
    local has_followed = exists(FOLLOWS) and redis.call('ZREM', FOLLOWS, after) == 1
    if has_followed and redis.call('ZSCORE', LEASED, after) then
      return
    elseif tonumber(due) > now then
      redis.call('ZADD', DELAYED, due, after)
    else
      make_ready(after)
    end
  elseif redis.call('HGET', TAILS, key) == seq then
    redis.call('HDEL', TAILS, key)
  end
end

-- To be called when fewer messages are leased. If a consumer was refused before, it notifies the waiting consumers.
local function free_lease()
  if redis.call('HDEL', COUNTS, 'full') == 1 then
    announce()
  end
end
