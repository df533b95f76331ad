-- Housekeeping: ends the leases and delays whose time is over, and removes the messages that have expired or waited for
-- longer than the queue keeps them. It goes on with the lanes and with a recount of the bytes. Every ten seconds it
-- also samples the totals, from which queue/stats computes the rates, removes what belongs to no message, and checks
-- that no text is missing. Work that an empty partition can have must be listed in queue/rest.
--   max           how many leases to end, how many delays, and how many old messages to remove
--   skims         if set, returns an empty list at once for a partition that may have much work
--   retention_ms  the time after which a ready message is removed; missing for never
--   key_limits    see pace/filing
--   least_share   see pages/memory; 0 for no limit
--   job_retention_ms  see job/upkeep; archive/retention has further arguments
-- Returns how many messages were moved or removed, and 1 more for each other work that is left; and the limit of
--         queue/append that the partition had reached: 'depth', 'bytes' or ''; and 1 if the carrier of notices
--         has work, else 0; and 1 if there are losses to report (queue/report-losses), else 0
local bytes = require 'queue/bytes'
local expiry = require 'queue/expiry'
local memory = require 'pages/memory'
local rest = require 'queue/rest'
local states = require 'queue/states'

local p = require('queue/partition').open(args)

local counts = redis.call('HMGET', p.COUNTS, 'batched', 'batch_end', 'sequence', 'delivered', 'acknowledged', 'newer',
  'lanes', 'counted_to', 'recount', 'counted', 'paged', 'share', 'in_parts', 'error_bytes', 'untidy', 'job_bytes',
  'audit', 'lost', 'lost_tails')
local sequence, delivered, acknowledged, newer, has_lanes, counted_to, recount, count, is_paged, share, in_parts,
  has_errors, is_untidy, has_jobs, audit, has_losses, lost_tails = unpack(counts, 3)
local SKIMMED_MESSAGES, SKIMMED_JOB_BYTES = 16, 65536
if args.skims and (is_paged or has_lanes or is_untidy or audit or lost_tails or recount or counted_to ~= sequence
  or tonumber(count or 0) > SKIMMED_MESSAGES or tonumber(has_jobs or 0) > SKIMMED_JOB_BYTES) then
  return {}
end
p.in_parts = tonumber(in_parts or 0)
if not sequence then
  bytes.mend_lost_counts(p)
end
local is_full = (tonumber(count or 0) > 0 or has_jobs or has_lanes) and memory.is_at_limit(p, bytes.usage(p), args)
if (is_paged or has_errors) and tonumber(share) ~= args.least_share then
  redis.call('HSET', p.COUNTS, 'share', require('store/integer')(args.least_share))
end
local sample_age = newer and bytes.age_of_sample(p, newer)
if newer and sample_age < -bytes.SAMPLE_MS then -- the clock has gone back
  newer = false
  require('pace/filing').wake_all(p)
end
local is_sampled = sequence and (not newer or sample_age >= bytes.SAMPLE_MS)
local needs_audit = audit
if is_sampled then
  local usage = bytes.usage(p)
  if usage.count > 0 or not rest.is_resting(p.COUNTS) then
    local has_rested = newer and sample_age > 2 * bytes.SAMPLE_MS and rest.has_rested(p, newer)
    redis.call('HSET', p.COUNTS, 'older', has_rested and bytes.redate_sample(p, newer) or newer or '',
      'newer', bytes.pack_sample(p, sequence, delivered or 0, acknowledged or 0))
    bytes.sample(p, usage.count, usage.bytes, (memory.lasting(p, usage, args)), has_rested)
  end
  require('store/answers').fade_remembered(p)
  require('rerun/scheduled').remove_ended(p)
  needs_audit = audit or require('queue/audit').is_needed(p, usage, counts[1] or 0)
end
is_untidy = (is_sampled or is_untidy) and states.remove_leftovers(p)

local work = is_untidy and 1 or 0
if lost_tails and states.remove_lost_tails(p, lost_tails) then -- before a further loss resets its cursor
  work = work + 1
end
if needs_audit then
  work = work + require('queue/audit').advance(p, audit)
end
if tonumber(counts[1] or 0) > 0 or redis.call('EXISTS', p.LEASED, p.DELAYED, p.EXPIRIES) > 0 then
  work = work + require('queue/retry').release_due(p, args, args.max, args.max_deliveries, counts)
    + expiry.remove_expired(p, args, args.max)
  p:announce_delay(states.next_delay_end(p))
end
if (args.key_limits or has_lanes) and require('pace/filing').catch_up(p, args.key_limits or '') then
  work = work + 1
end
if has_lanes and require('pace/filing').tidy_backlog(p) then
  work = work + 1
end
if is_paged and require('queue/fresh').cut_into_parts(p) then
  work = work + 1
end
-- A send by release 0.5 makes a recount void, so one begins anew only with a sample.
local is_recount_due = is_sampled or sequence and not counted_to or recount and counted_to == sequence
if is_recount_due and bytes.recount(p) then
  work = work + 1
end
work = work + (args.retention_ms and expiry.remove_older(p, args) or 0)
local work_on_jobs, needs_carrier = 0, false
if has_jobs then
  work_on_jobs, needs_carrier = require('job/upkeep')(p, args)
end
return {
  work + work_on_jobs, tonumber(count or 0) >= args.depth_max and 'depth' or is_full and 'bytes' or '',
  needs_carrier and 1 or 0, (has_losses or p.has_losses) and 1 or 0
}
