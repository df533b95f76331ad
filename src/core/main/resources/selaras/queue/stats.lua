-- Returns the statistics of a partition. Due messages count as ready, even if no script has made them ready yet.
-- Uses    queue/batches, queue/clock, queue/message, queue/terms, pace/keys, pace/stopped
-- Returns the numbers of messages that are ready, leased, delayed, waiting behind another message with their key, and
--         dead; ms since the oldest message in FRESH or AGAIN was produced; the numbers of messages ever produced,
--         delivered and acknowledged; then the length in ms of a recent period, and how many messages were produced,
--         delivered and acknowledged in it. The period lasts 10 to 20 seconds if housekeeping runs regularly;
--         then the numbers of messages that have ever expired, and that were ever dropped; then the ms for which
--         the partition is held, or -1 if it is paused; the number of keys that wait for their rate or hold; and the
--         number of messages that were ever cancelled
local in_flight = redis.call('ZCOUNT', LEASED, now, '+inf')
local delayed = redis.call('ZCOUNT', DELAYED, now, '+inf')
local due = redis.call('ZCARD', LEASED) - in_flight + redis.call('ZCARD', DELAYED) - delayed
for _, batch in ipairs(redis.call('HVALS', BATCHES)) do
  local lease_end, _, seqs = unpack_batch(batch)
  local count = select(2, string.gsub(seqs, ' ', '')) - 1
  if tonumber(lease_end) >= now then
    in_flight = in_flight + count
  else
    due = due + count
  end
end
local waiting = redis.call('HLEN', NEXT) - redis.call('ZINTERCARD', 2, FOLLOWS, LEASED)

local function age_of(seq)
  local packed = seq and redis.call('HGET', BODY, seq)
  return packed and math.max(0, now - select(2, unpack_message(packed))) or 0
end
local age, again = age_of(redis.call('LINDEX', FRESH, 0)), redis.call('ZCARD', AGAIN)
local first = again > 0 and redis.call('ZRANGE', AGAIN, 0, 0, 'WITHSCORES') or {}
while first[1] do -- the first message of each priority
  age = math.max(age, age_of(first[1]))
  local next_level = (math.floor(first[2] / LEVEL) + 1) * LEVEL
  first = redis.call('ZRANGEBYSCORE', AGAIN, next_level, '+inf', 'WITHSCORES', 'LIMIT', 0, 1)
end

local counts = redis.call('HMGET', COUNTS, 'sequence', 'delivered', 'acknowledged', 'older', 'newer', 'base',
  'expired', 'dropped', 'stopped', 'lanes', 'cancelled')
local stopped_until = tonumber(counts[9] or 0)
local totals = {tonumber(counts[1] or 0), tonumber(counts[2] or 0), tonumber(counts[3] or 0)}
local sample = counts[4] and counts[4] ~= '' and counts[4] or counts[5]
local while_ms, produced, delivered, acknowledged = 0, 0, 0, 0
if sample then
  local at, a, b, c = string.match(sample, '^(%d+):(%d+):(%d+):(%d+)$')
  while_ms = math.max(0, now - tonumber(at))
  produced, delivered, acknowledged = totals[1] - a, totals[2] - b, totals[3] - c
end
return {
  redis.call('LLEN', FRESH) + again + due, in_flight, delayed,
  waiting, redis.call('ZCARD', DEAD), age,
  totals[1] - tonumber(counts[6] or 0), totals[2], totals[3], while_ms, produced, delivered, acknowledged,
  tonumber(counts[7] or 0), tonumber(counts[8] or 0),
  stopped_until == PAUSED and -1 or math.max(0, stopped_until - now),
  counts[10] and redis.call('ZCOUNT', WAKES, '(' .. NOW, '+inf') or 0, tonumber(counts[11] or 0)
}
