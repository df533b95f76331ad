-- Removes messages, including leased, delayed and waiting ones, or dead letters, or both. Redis frees their memory in
-- the background, so their number does not matter. If both are removed, their deduplication ids are forgotten: a
-- message that is sent again is then stored.
-- Uses    queue/prelude, pace/keys
-- Returns how many were removed
local of_messages = ARGV[1] == '1' -- whether to remove messages
local of_letters = ARGV[2] == '1' -- whether to remove dead letters
local answer_ms = ARGV[3] -- how long the answer is remembered

local known = redis.call('GET', ANSWER)
if known then
  return tonumber(known)
end
local removed = 0
if of_messages then
  removed = redis.call('HLEN', BODY)
  redis.call('UNLINK', FRESH, AGAIN, LEASED, DELAYED, BODY, META, TAILS, NEXT, FOLLOWS, DUE, HAS_TERMS, EXPIRIES)
  redis.call('UNLINK', EXCUSED, BATCHES, NAMED)
  empty_lanes()
  redis.call('HDEL', COUNTS, 'batched')
end
if of_letters then
  removed = removed + redis.call('ZCARD', DEAD)
  redis.call('UNLINK', DEAD, LETTERS)
end
if redis.call('EXISTS', BODY, DEAD) == 0 then
  redis.call('UNLINK', EXTRAS, ERRORS) -- else give-back.lua removes the superfluous ones
end
local last = of_messages and of_letters and redis.call('HGET', COUNTS, 'sequence')
if last then
  redis.call('HSET', COUNTS, 'purged', last)
end
redis.call('SET', ANSWER, removed, 'PX', answer_ms)
return removed
