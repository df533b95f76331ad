-- Uses    queue/ready, queue/message, queue/discard

-- Removes a message that is neither leased nor in FRESH, and counts it. If it waits in a chain, it must be in FOLLOWS.
local function cancel_message(seq, packed)
  redis.call('ZREM', EXPIRIES, seq)
  if redis.call('ZREM', AGAIN, seq) == 0 and redis.call('ZREM', DELAYED, seq) == 1 then
    redis.call('HSET', DUE, seq, NOW) -- its delay has held back the next message with its key until now
  end
  if redis.call('EXISTS', TAILS) == 1 then
    let_next(seq, (select(3, unpack_message(packed))))
  end
  discard({seq})
  redis.call('HINCRBY', COUNTS, 'cancelled', 1)
end
