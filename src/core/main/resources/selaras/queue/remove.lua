-- Removes all data of a partition except the remembered answers, which expire soon. Remembered deduplication ids no
-- longer count: a later queue with this name begins after the last sequence number of this one.
-- Uses    queue/prelude, queue/clock, pace/keys
-- Returns 1, or 0 if it is too late
local deadline = tonumber(ARGV[1]) -- the time in ms after which the name may belong to another queue
local dedup_ms = ARGV[2] -- the longest time for which a deduplication id is remembered

if now > deadline then
  return 0
end
local last = redis.call('HGET', COUNTS, 'sequence')
if last then
  redis.call('SET', PREFIX .. 'gone', last, 'PX', dedup_ms)
end
redis.call('UNLINK', FRESH, AGAIN, LEASED, DELAYED, BODY, META, TAILS, NEXT, DEAD, LETTERS, COUNTS, EXTRAS, DUE, ERRORS)
redis.call('UNLINK', FOLLOWS, HAS_TERMS, EXPIRIES, RETURNS, EXCUSED, BATCHES, NAMED, PERMITS, LANES, CLOCKS, IDLE)
empty_lanes()
return 1
