-- Ends messages, and returns them from their consumers. It makes the transitions of queue/states, and gives each job
-- among the messages its outcome in the same script. job/outcomes explains the parameters cause and acks.
--   GONE  the last sequence of a deleted queue, for as long as a deduplication id may be remembered
local states = require 'queue/states'
local texts = require 'queue/texts'

local lifecycle = {}

-- Closes the jobs among ended messages, and then forgets the messages. One command spares a plain queue most of that.
local function finish(p, seqs, cause, acks)
  local is_plain = redis.call('EXISTS', p.DUE, p.ERRORS, p.NAMED, p.LANES, p.JOB_OF, p.TOGETHER) == 0
  if not is_plain and p:has('JOB_OF') then
    require('job/outcomes').end_messages(p, seqs, cause, acks)
  end
  states.forget(p, seqs, is_plain)
end

local function end_batched_jobs(p, runs, seqs)
  local acks = {}
  for _, run in ipairs(runs) do
    local delivered = run.batch and select(2, require('queue/leases').unpack_batch(run.batch))
    for seq in string.gmatch(delivered and run.seqs or '', '%d+') do
      acks[seq] = {delivered = delivered, result = run.values and run.values[run.receipt .. seq]}
    end
  end
  require('job/outcomes').end_messages(p.now and p or p:read_clock(), seqs, 'acknowledged', acks, true)
end

-- Removes the messages whose receipts are valid. The partition need not have the time.
-- runs    tables with receipt and seqs (leases.runs), and results, a list to which 'done' or 'not latest' is added for
--         each message. With values, the results of jobs by their receipts
-- tokens  that of each run
function lifecycle.acknowledge(p, runs, tokens)
  local batched, single, acks, were_leased = states.acknowledge(p, runs, tokens)
  local single_count = single and #single or 0
  if single_count > 0 then
    finish(p, single, 'acknowledged', acks)
  end
  if batched[1] then
    texts.drop(p, batched) -- nothing else is stored about them
  end
  if single_count + #batched > 0 then
    local counts = redis.call('HMGET', p.COUNTS, 'batched', 'acknowledged', 'full', 'job_bytes')
    if counts[4] and batched[1] then
      end_batched_jobs(p, runs, batched)
    end
    states.count_acknowledged(p, counts, #batched, single_count, were_leased or 0)
  end
end

-- For a consumer that does not acknowledge. states.release_next must have run for each message in a chain.
function lifecycle.remove_taken(p, seqs)
  finish(p, seqs, 'taken')
  states.add_to_total(p, 'delivered', #seqs)
  states.add_to_total(p, 'acknowledged', #seqs)
end

-- A message must not be dead, in a batch or in the middle of FRESH. If it waits, its leader must be recorded.
function lifecycle.remove(p, seqs, cause, acks)
  local TOTALS = {acknowledged = 'acknowledged', ttl = 'expired', retention = 'expired'}
  for _, seq in ipairs(seqs) do
    states.remove(p, seq)
  end
  if seqs[1] then
    states.cancel_expiry(p, seqs)
    finish(p, seqs, cause, acks)
    states.add_to_total(p, cause ~= 'dropped' and (TOTALS[cause] or 'cancelled'), #seqs) -- topic/dropping counts those
  end
end

-- Removes taken messages whose texts are lost. Returns their number.
function lifecycle.lose_taken(p, seqs)
  if seqs[1] then
    for _, seq in ipairs(redis.call('EXISTS', p.TAILS, p.NEXT) > 0 and seqs or {}) do
      states.release_next_of(p, seq)
    end
    states.cancel_expiry(p, seqs)
    finish(p, seqs, 'lost')
    require('queue/losses').add(p, #seqs)
  end
  return #seqs
end

-- Does the same for ready, delayed or waiting ones, under the conditions of lifecycle.remove.
function lifecycle.lose(p, seqs)
  for _, seq in ipairs(seqs) do
    states.take_out(p, seq)
  end
  return lifecycle.lose_taken(p, seqs)
end

-- Removes a job that leaves its consumer, if it is to be cancelled. Returns whether it has.
local function end_if_cancelled(p, seq)
  local reason = p:has('RUNNING') and require('job/running').get(p, seq)
  if reason then
    lifecycle.remove(p, {seq}, reason)
  end
  return reason
end

-- Ends the lease or the delay of a message that is to be delivered again, after delay_ms if that is given.
function lifecycle.release(p, seq, delay_ms)
  states.note_if_plain(p)
  if end_if_cancelled(p, seq) then
    return
  elseif p:has('RUNNING') then
    redis.call('HDEL', p.RUNNING, seq)
  end
  if delay_ms and delay_ms > 0 then
    states.delay(p, seq, p.now + delay_ms)
  else
    states.release(p, seq)
  end
end

-- Releases messages as if their latest deliveries had not happened, in a few commands if the queue is plain.
-- metas  by sequence
function lifecycle.undo_deliveries(p, seqs, metas)
  if seqs[2] and states.can_return_in_bulk(p) then
    return states.undo_deliveries(p, seqs, metas)
  end
  for _, seq in ipairs(seqs) do
    states.uncount_deliveries(p, {seq}, metas)
    lifecycle.release(p, seq)
  end
end

function lifecycle.bury(p, seq, meta, reason)
  p:note_if_both_lack('NAMED', 'JOB_OF')
  if p:has('JOB_OF') then
    if end_if_cancelled(p, seq) then
      return
    end
    require('job/outcomes').end_messages(p, {seq}, reason)
  end
  states.bury(p, seq, meta, reason)
end

local function bury_expired(p, seq)
  local meta = require('queue/leases').meta(p, seq) or {deliveries = 0, first = p.now_text, last = p.now_text}
  states.remove(p, seq)
  meta.key = '' -- it has left its chain
  lifecycle.bury(p, seq, meta, 'expired')
end

-- Ends expired messages, under the conditions of lifecycle.remove. A leased message stays with its consumer.
-- cause     'ttl' or 'retention'
-- are_kept  whether they become dead letters
function lifecycle.expire(p, seqs, cause, are_kept)
  local expired = {}
  for _, seq in ipairs(seqs) do
    if cause == 'retention' or texts.exists(p, seq) and not redis.call('ZSCORE', p.LEASED, seq) then
      expired[#expired + 1] = seq
    else
      states.cancel_expiry(p, {seq})
    end
  end
  if not are_kept then
    require('queue/discards').add(p, cause, #expired)
    return lifecycle.remove(p, expired, cause)
  end
  for _, seq in ipairs(expired) do
    bury_expired(p, seq)
  end
  states.add_to_total(p, 'expired', #expired)
end

function lifecycle.purge(p, of_messages, of_letters)
  local usage = require('queue/bytes').usage(p)
  if of_messages and p:has('JOB_OF') then
    require('job/outcomes').end_all(p, 'purged')
  end
  return states.purge(p, usage, of_messages, of_letters)
end

-- Removes all keys of the partition that do not expire soon, but for the records of its jobs.
-- gone_ms  for how long a later queue with this name begins after the last sequence of this one
function lifecycle.destroy(p, gone_ms)
  local last = redis.call('HGET', p.COUNTS, 'sequence')
  if last then
    require('store/lifetimes').set(p.GONE, last, gone_ms)
  end
  if p:has('JOB_OF') then
    require('job/outcomes').end_all(p, 'queue_deleted')
  end
  states.unlink_all(p, true, true)
  local kept = require('job/counts').after_deletion(p)
  redis.call('UNLINK', p.COUNTS, p.COUNTED, p.RETURNS, p.PERMITS, p.LANES, p.CLOCKS, p.IDLE)
  require('store/call-with-all')('HSET', p.COUNTS, kept)
end

return lifecycle
