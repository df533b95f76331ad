-- Housekeeping: ends the leases and delays whose time is over, and removes the messages that have expired or waited for
-- longer than the queue keeps them. It goes on with the lanes and with a recount of the bytes. Every ten seconds it
-- also samples the totals, from which queue/stats computes the rates, and removes what belongs to no message.
--   max           how many leases to end, how many delays, and how many old messages to remove
--   retention_ms  the time after which a ready message is removed; missing for never
--   key_limits    see pace/filing
--   share         see pages/memory; 0 for no limit
-- Returns how many messages were moved or removed, and 1 more for each other work that is left; and the limit that the
--         partition had reached: 'depth' for depth_max, 'bytes' for a bytes_max above 0 (queue/append), or ''
local bytes = require 'queue/bytes'
local expiry = require 'queue/expiry'
local states = require 'queue/states'

local p = require('queue/partition').open(args)

local counts = redis.call('HMGET', p.COUNTS, 'batched', 'batch_end', 'sequence', 'delivered', 'acknowledged', 'newer',
  'lanes', 'counted_to', 'recount', 'counted', 'bytes', 'paged', 'share', 'in_parts')
local sequence, delivered, acknowledged, newer, has_lanes, counted_to, recount, count, size, is_paged, share, in_parts =
  unpack(counts, 3)
p.in_parts = tonumber(in_parts or 0)
if not sequence then
  states.mend_lost_counts(p)
end
if is_paged then
  size = bytes.limited(p, bytes.usage(p), args)
  if tonumber(share) ~= args.share then
    redis.call('HSET', p.COUNTS, 'share', require('store/integer')(args.share))
  end
end
local is_sampled = sequence and (not newer or p.now - string.match(newer, '^%d+') >= bytes.SAMPLE_MS)
if is_sampled then
  local sample = table.concat({p.now_text, sequence, delivered or '0', acknowledged or '0'}, ':')
  local usage = bytes.usage(p)
  redis.call('HSET', p.COUNTS, 'older', newer or '', 'newer', sample)
  bytes.sample(p, usage.count, usage.bytes, (require('pages/memory').lasting(p, usage)))
  states.remove_leftovers(p)
end

local work = require('queue/retry').release_due(p, args.max, args.max_deliveries, counts)
  + expiry.remove_expired(p, args.max)
if (args.key_limits or has_lanes) and require('pace/filing').catch_up(p, args.key_limits or '') then
  work = work + 1
end
if has_lanes and require('pace/filing').tidy_backlog(p) then
  work = work + 1
end
if (is_paged and states.cut_into_parts or states.join_parts)(p) then
  work = work + 1
end
-- A send by release 0.5 makes a recount void, so one begins anew only with a sample.
local is_recount_due = is_sampled or sequence and not counted_to or recount and counted_to == sequence
if is_recount_due and bytes.recount(p) then
  work = work + 1
end
work = work + (args.retention_ms and expiry.remove_older(p, p.now - args.retention_ms, args.max) or 0)
return {work, tonumber(count or 0) >= args.depth_max and 'depth'
  or args.bytes_max > 0 and tonumber(size or 0) >= args.bytes_max and 'bytes' or ''}
