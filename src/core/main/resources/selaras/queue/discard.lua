-- Removes what is stored about messages that have left the queue.
-- Uses    queue/prelude
-- Calls   queue/unweigh, pace/depart

-- Removes all that a message in a batch has.
local function discard_texts(seqs)
  if redis.call('HGET', COUNTS, 'mixed') == '1' then
    for from = 1, #seqs, UNPACK_MAX do
      unweigh(KEYS, {BODY, unpack(seqs, from, math.min(from + UNPACK_MAX - 1, #seqs))})
    end
  end
  call_with_all('HDEL', BODY, seqs)
  call_with_all('HDEL', EXTRAS, seqs)
end

-- The next messages with their keys must have been released before (let_next in ready.lua).
local function discard(seqs)
  discard_texts(seqs)
  call_with_all('HDEL', META, seqs)
  if redis.call('EXISTS', DUE, ERRORS, NAMED, LANES) == 0 then
    return
  end
  call_with_all('HDEL', DUE, seqs)
  if call_with_all('HDEL', ERRORS, seqs) > 0 then
    call_with_all('HDEL', EXCUSED, seqs)
  end
  if redis.call('EXISTS', NAMED, LANES) > 0 then
    depart(KEYS, seqs)
  end
end
