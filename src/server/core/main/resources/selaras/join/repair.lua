-- Starts the repair of the unsuccessful join with an id, as a new join (join/repairs). It has the limits of
-- queue/append, and these arguments:
--   owner, created, head  those of the failed join
--   began      the ms up to which a failed run must have been created for this repair to rerun it
--   queues     JSON: the queues in which parts may be rerun
--   step_head  that of the latest run of its last step (rerun/links), or '' if that has no record
--   omits_step  whether that run was cancelled
--   blueprint  from the page of the failed join, once the node has read that
-- Returns {'started'}, {'duplicate'}, {'input gone'}, {'full'}, or {'archived', the name of that page}
local joins = require 'join/joins'
local links = require 'rerun/links'
local message = require 'queue/message'
local records = require 'job/records'
local reruns = require 'rerun/reruns'

local p = require('queue/partition').open(args)

local function has_space(source)
  local PART_BYTES = 230
  local used = redis.call('HGET', p.COUNTS, args.pages_history and 'fixed_join_bytes' or 'join_bytes') or 0
  local needed = args.pages_history and source.parts * PART_BYTES or source.bytes
  return (args.least_share == 0 or used + needed <= args.least_share)
    and not require('pages/memory').is_filled_by_jobs(p, args)
end

-- A cancellation may have come since the node looked.
local function is_cancelled(id)
  local job = require('job/jobs').find(p, id)
  local seq = job and job.state == 'open' and message.sequence_in(job.message)
  return links.get(p, id).is_withdrawn or job and job.state == 'cancelled' and job.reason ~= 'join_failed'
    or seq and require('job/running').get(p, seq)
end

local entry = links.get(p, args.id)
if entry.next or entry.is_withdrawn then
  return {entry.next and 'duplicate' or 'input gone'}
end
local failed = joins.get_same(p, args)
if not failed and records.get(p, args.id) then
  return {'input gone'}
end
local blueprint = failed and require('join/repairs').blueprint(p, failed) or not failed and args.blueprint
if not blueprint then
  local page = not failed and joins.reply_if_absent(p, args.id)[1] or nil
  return {page and 'archived' or 'input gone', page}
end
local source, random, extras, content = require('join/repairs').unpack_blueprint(blueprint)
if not has_space(source) then
  return {'full'}
end

local LEAST_TIME_MS = 86400000 -- for the repair itself; the real deadline starts after it
local join = {
  id = reruns.new_id(p, args.id), deadline = p.now + math.max(source.deadline_ms, LEAST_TIME_MS), by_key = args.by_key,
  fail_fast = source.fail_fast, only_on_success = source.only_on_success, delay_ms = source.delay_ms,
  quiet_ms = source.quiet_ms, deadline_ms = source.deadline_ms,
  repair = {of = args.id, queues = args.queues, after = 0}
}
join.repair.began = math.min(tonumber(args.began), p.now)
links.add(p, args.id, join.id, nil, args.head)
local former = args.step_head ~= '' and links.latest(p, source.job)
if args.omits_step or former and is_cancelled(former) then
  content, join.delay_ms = '', nil
elseif source.job then
  join.job = reruns.new_id(p, former or source.job)
  extras = require('queue/message').with_job(extras, join.job)
  if former or not (links.has_record(p, source.job) or links.get(p, source.job).next) then
    links.add(p, former or source.job, join.job, random, args.step_head)
  end
end
joins.create(p, join, content ~= '' and {random, extras, content}, args)
records.call_carrier(p)
return {'started'}
