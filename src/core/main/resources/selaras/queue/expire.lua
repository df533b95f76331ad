-- Removes messages whose time to live has ended, and counts them. A leased one stays with its consumer; if it comes
-- back, ready.lua puts it into EXPIRIES again.
-- Uses    queue/ready, queue/message, queue/discard
-- ARGV    the sequence of each message
local by_key, expired = redis.call('EXISTS', TAILS) == 1, {}
for _, seq in ipairs(ARGV) do
  redis.call('ZREM', EXPIRIES, seq)
  if redis.call('HEXISTS', BODY, seq) == 1 and not redis.call('ZSCORE', LEASED, seq) then
    if redis.call('ZREM', AGAIN, seq) == 0 and redis.call('ZREM', DELAYED, seq) == 1 then
      redis.call('HSET', DUE, seq, NOW) -- its delay has held back the next message with its key until now
    end
    if by_key then
      local _, _, key = unpack_message(redis.call('HGET', BODY, seq))
      let_next(seq, key)
    end
    expired[#expired + 1] = seq
  end
end
if expired[1] then
  discard(expired)
  redis.call('HINCRBY', COUNTS, 'expired', #expired)
end
