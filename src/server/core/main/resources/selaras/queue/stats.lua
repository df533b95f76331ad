-- Returns the statistics of a partition as JSON, with the members of QueueStats in Java. Due messages count as ready,
-- even if no script has made them ready yet. The rates are those since a sample of queue/sweep.
local p = require('queue/partition').open(args)
local ignored_before = p.now - 10000 -- a handler has so long to react to a cancellation
local in_flight, due = require('queue/leases').count(p)
local delayed = redis.call('ZCOUNT', p.DELAYED, p.now_text, '+inf')
due = due + redis.call('ZCARD', p.DELAYED) - delayed

local sequence, base, delivered, acknowledged, expired, dropped, cancelled, stopped, older, newer = unpack(
  redis.call('HMGET', p.COUNTS, 'sequence', 'base', 'delivered', 'acknowledged', 'expired', 'dropped', 'cancelled',
    'stopped', 'older', 'newer'))
local function total(value)
  return tonumber(value or 0)
end
local at, a, b, c = require('queue/bytes').unpack_sample(older ~= '' and older or newer or '0:0:0:0')
local seconds = at ~= '0' and p.now - at > 0 and (p.now - at) / 1000 or math.huge
local is_paused = total(stopped) == require('pace/limits').PAUSED

return cjson.encode({
  depth = require('queue/fresh').count(p) + redis.call('ZCARD', p.AGAIN) + due, inFlight = in_flight,
  delayed = delayed, waiting = redis.call('HLEN', p.NEXT) - redis.call('ZINTERCARD', 2, p.FOLLOWS, p.LEASED),
  dead = redis.call('ZCARD', p.DEAD), oldestAgeMs = p.now - require('queue/expiry').waiting_since(p),
  produced = total(sequence) - total(base), producedPerSecond = (total(sequence) - a) / seconds,
  delivered = total(delivered), deliveredPerSecond = (total(delivered) - b) / seconds,
  acknowledged = total(acknowledged), acknowledgedPerSecond = (total(acknowledged) - c) / seconds,
  expired = total(expired), dropped = total(dropped), history = require('archive/retention').reach(p),
  discards = require('queue/discards').read(p),
  running = {
    oldestMs = in_flight > 0 and require('queue/oldest-attempt').age(p) or 0,
    ignoredCancellations = in_flight > 0 and require('job/running').count_cancelled_before(p, ignored_before) or 0
  },
  pacing = {
    isPaused = is_paused, heldMs = is_paused and 0 or math.max(0, total(stopped) - p.now),
    throttledKeys = redis.call('ZCOUNT', p.WAKES, '(' .. p.now_text, '+inf'), cancelled = total(cancelled)
  }
})
