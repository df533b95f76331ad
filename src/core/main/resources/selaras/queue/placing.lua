-- Numbers new messages and puts them into their places; for append.lua and redrive.lua.
-- Uses    queue/prelude, queue/clock, queue/message, queue/terms

-- Assigns sequence numbers to new messages, and returns the last one. After a deletion of the queue, the numbers
-- continue from the last one before it. If only the counter was lost, they continue from the current time in ms,
-- which is greater than any number assigned before: if a number were assigned twice, an old receipt could
-- acknowledge another message.
local function count_new(messages)
  local last = redis.call('HINCRBY', COUNTS, 'sequence', string.format('%d', messages))
  local gone = last == messages and (
    redis.call('EXISTS', FRESH, AGAIN, LEASED, DELAYED, BODY, META, DEAD) > 0 and NOW
    or redis.call('GET', PREFIX .. 'gone'))
  if gone then
    redis.call('HSET', COUNTS, 'base', gone)
    return redis.call('HINCRBY', COUNTS, 'sequence', gone)
  end
  return last
end

-- For a queue ordered by key: puts a new message behind the last message with its key. Returns that
-- message if the new one has to wait for it.
local function waits(seq, packed, due)
  local _, _, key = unpack_message(packed)
  if key == '' then
    return false
  end
  local before = redis.call('HGET', TAILS, key)
  redis.call('HSET', TAILS, key, seq)
  if before then
    redis.call('HSET', NEXT, before, seq .. ':' .. due)
    if due > now then
      redis.call('HSET', DUE, seq, due) -- the delay may end while the message waits, and so outside of DELAYED
    end
  end
  return before
end

-- Puts a new message with terms (terms.lua) into its place. Returns false, and does nothing, if it has none.
local function places_by_terms(seq, packed, extras, due, by_key)
  local offset, expires = terms_of(extras)
  if not offset then
    return false
  end
  noted[HAS_TERMS] = noted[HAS_TERMS] or redis.call('SET', HAS_TERMS, '')
  if expires then
    redis.call('ZADD', EXPIRIES, expires, seq)
  end
  local before = by_key and waits(seq, packed, due)
  if before and (expires or name_in(extras)) then
    redis.call('ZADD', FOLLOWS, before, seq)
    noted[FOLLOWS] = true
  elseif not before and due > now then
    redis.call('ZADD', DELAYED, due, seq)
  elseif not before then
    redis.call('ZADD', AGAIN, offset + seq, seq)
    announce()
  end
  return true
end
