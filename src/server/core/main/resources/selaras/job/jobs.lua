-- Finds, describes and cancels a job, and makes it a part of a join. job/records says what a job is.
local leases = require 'queue/leases'
local message = require 'queue/message'
local records = require 'job/records'
local running = require 'job/running'
local states = require 'queue/states'
local texts = require 'queue/texts'

local jobs = {}

-- Gives an open job its outcome if its message is gone. Returns the job.
function jobs.end_if_orphan(p, job)
  local seq = job.state == 'open' and message.sequence_in(job.message)
  if seq and not (redis.call('HGET', p.JOB_OF, seq) == job.id and texts.exists(p, seq)) then
    require('job/outcomes').end_orphan(p, job, seq)
  end
  return job
end

-- Returns the job with an id, or nil.
function jobs.find(p, id)
  local job = records.get(p, id)
  return job and jobs.end_if_orphan(p, job)
end

-- Returns a list: the id, state, reason, value and progress; the message, the owner and the links; the ms when it was
-- created, started and ended, each perhaps 0; its deliveries; 1 if it is to be cancelled; joins.describe of a join;
-- and links.describe.
-- The list ends with the ms when its last attempt began, if it has finished after several, or else 0.
function jobs.describe(p, job)
  local seq, state, reason, is_marked = message.sequence_in(job.message), job.state, job.reason, false
  local started, deliveries, value, progress = job.started, job.deliveries, job.value, job.progress
  local join = job.message == 'join' and require('join/joins').get(p, job.id)
  if state == 'open' and seq then
    local meta, is_leased = leases.deliveries_of(p, seq)
    state, deliveries, started = is_leased and 'running' or 'waiting', meta.deliveries, tonumber(meta.first or 0)
    value, is_marked, progress = deliveries > 0 and texts.error(p, seq), running.get(p, seq)
  elseif state == 'open' then
    state = join and not join.verdict and 'running' or 'waiting'
    reason, is_marked = join and join.verdict and 'target_full', join and join.verdict == 'cancelled'
  end
  return {
    job.id, state, reason or '', value or '', progress or '', job.message, job.owner, job.links or '', job.created,
    deliveries ~= 0 and started or 0, job.ended or 0, deliveries or 0, is_marked and 1 or 0,
    join and require('join/joins').describe(join) or {}, require('rerun/links').describe(p, job.id, true),
    tonumber(job.more and job.more.last_started or 0)
  }
end

local function cancel_message(p, seq, reason)
  if select(2, leases.deliveries_of(p, seq)) then
    running.note(p, seq, reason)
    return
  end
  if not (redis.call('ZSCORE', p.AGAIN, seq) or redis.call('ZSCORE', p.DELAYED, seq)
    or redis.call('ZSCORE', p.FOLLOWS, seq)) then
    require('queue/fresh').take_if_fresh(p, {seq})
  end
  require('queue/lifecycle').remove(p, {seq}, reason)
end

-- Ends an open job, or marks it if it runs.
-- limits  see join/joins
function jobs.cancel(p, job, reason, limits)
  local seq = message.sequence_in(job.message)
  if seq then
    cancel_message(p, seq, reason)
  elseif job.message == 'join' then
    require('join/joins').cancel(p, job.id, reason, limits)
  else
    job.state, job.reason = 'cancelled', reason
    records.close(p, {job})
  end
end

-- Protects a part from the join of an earlier attempt at a fan-out, which may be cancelling it. If its handler was
-- already told to stop, that delivery does not count.
local function adopt(p, job, link)
  local seq = message.sequence_in(job.message)
  job.adopted_by = link
  if seq and running.get(p, seq) == 'join_ended' then
    running.revoke_cancellation(p, seq)
    states.split_batches(p, math.huge)
    local meta = leases.meta(p, seq)
    states.set_token(p, seq, meta, meta.token, true)
    texts.put_error(p, seq, texts.error(p, seq))
  end
end

-- Makes a job that has ended, which may be an archived one, a part of the join in args.link.
function jobs.link_ended(p, job, args)
  require('rerun/links').note_join(p, job, args.link, args)
  records.notify(p, job, args.link)
end

-- Makes an existing job a part of the join in args.link. Returns nil, or why it has not: 'foreign' if the sender in
-- args.owner may not read its result, unless args.may_read; or 'overused' if it is a part of too many.
-- is_submitted  whether the join has sent it with a message, and not only named it
function jobs.link(p, job, args, is_submitted)
  local MAX_JOINS = 100 -- each gets a copy of the outcome from the one script that ends the job
  if not args.may_read and job.owner ~= (args.owner or '') then
    return 'foreign'
  elseif job.state ~= 'open' then
    jobs.link_ended(p, job, args)
  elseif not require('job/join-links').has_link(job.links, args.link) then
    if require('job/join-links').count_links(job.links) >= MAX_JOINS then
      return 'overused'
    elseif is_submitted and job.links then
      adopt(p, job, args.link)
    end
    job.links = (job.links or '') .. args.link
    records.save(p, {job})
  end
end

return jobs
