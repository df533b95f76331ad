-- The joins of a partition. A join is a job (job/records) with a set of parts (join/parts) and perhaps a message.
--   JOINS        hash: id -> the join, for as long as its record lives
--   JOIN_TEXTS   hash: id -> the random part of the id, the extras and the content of its message, until it has ended.
--                One that has not succeeded keeps them for a repair
--   JOINS_OPEN   sorted set of those that have not ended, scored by the ms of their latest change
--   JOINS_DUE    the same, scored by the ms when the sweep has to look at them
--   JOIN_VISITS  sorted set, scored by the ms from which a node has to visit their open parts (join/visit)
--
-- A join is a table with these fields:
--   id, created, deadline, fail_fast, only_on_success, by_key, delay_ms, quiet_ms   see join/create
--   job          the id of the job that its message is, if it is one
--   is_sealed
--   changed, entered   the ms of its latest change, and of the latest attempt to add a part
--   parts, succeeded, failed, cancelled, expired, dropped, last_place   see join/parts
--   verdict, reason    its outcome once that is decided, and in culprit the first part that has caused it
--   cancels      whether its open parts are to be cancelled
--   visited, again, paused_until   see join/visited
--   has_ended    whether it has its outcome, which waits for room for its message; message is then the id of that
--   repair, deadline_ms   see join/repairs; the second is the time that its reruns get
--   bytes        its part of join_bytes
--   fixed        its part of fixed_join_bytes: what cannot move to pages now. Missing while history is not paged
--
-- The limits of these functions are depth_max and bytes_max of queue/append. The share of the memory does not hold a
-- message back, since the join has taken that memory already.
local integer = require 'store/integer'
local parts = require 'join/parts'
local records = require 'job/records'

local joins = {}

function joins.get(p, id)
  local stored = redis.call('HGET', p.JOINS, id)
  return stored and cmsgpack.unpack(stored) or nil
end

-- Returns the join in args.id, unless it is a later one than that of args.created.
function joins.get_same(p, args)
  local join = joins.get(p, args.id)
  return join and join.created == tonumber(args.created) and join or nil
end

-- Returns a list with the three values in JOIN_TEXTS, or false.
function joins.message_of(p, join)
  local stored = redis.call('HGET', p.JOIN_TEXTS, join.id)
  return stored and {cmsgpack.unpack(stored)}
end

-- Returns what scripts reply if JOINS lacks an id: a list with the name of the page that has its job, or an empty list.
function joins.reply_if_absent(p, id)
  return redis.call('HEXISTS', p.JOBS, id) == 0 and require('archive/catalog').reply_for(p, id) or {}
end

local function set_fixed(p, join, bytes)
  if join.fixed and join.fixed ~= bytes then
    require('job/counts').add(p, 'fixed_join_bytes', bytes - join.fixed)
    join.fixed = bytes
  end
end

function joins.save(p, join)
  set_fixed(p, join, join.has_ended and not join.is_held and 0 or join.bytes - (join.copy_bytes or 0))
  redis.call('HSET', p.JOINS, join.id, cmsgpack.pack(join))
end

-- Returns a list: the numbers of its parts and of their outcomes; the ms of its deadline and its latest change; 1 if
-- it is sealed, and if it fails fast; its culprit, its job and its message, each perhaps ''.
function joins.describe(join)
  return {
    join.parts, join.succeeded, join.failed, join.cancelled, join.expired, join.deadline, join.changed,
    join.is_sealed and 1 or 0, join.fail_fast and 1 or 0, join.culprit or '', join.job or '', join.message or ''
  }
end

local function decide(p, join)
  local open, unsuccessful = parts.count_open(join), join.failed + join.cancelled + join.expired
  local is_complete = join.is_sealed and open == 0
  if unsuccessful > 0 and (join.fail_fast or is_complete) then
    join.verdict, join.reason, join.culprit = 'failed', 'part_failed', parts.first_failed(p, join)
  elseif is_complete and join.dropped > 0 then
    join.verdict, join.reason = 'failed', 'results_dropped'
  elseif is_complete then
    join.verdict = 'succeeded'
  elseif p.now >= join.deadline then
    join.verdict, join.reason = 'expired', join.is_sealed and 'deadline' or 'never_sealed'
    join.culprit = parts.open_after(p, join, 0, 1)[1]
  end
  return join.verdict
end

local function cancel_parts(p, join)
  if parts.count_open(join) > 0 then
    join.cancels, join.visited = true, 0
    records.call_carrier(p)
  end
end

-- Returns the properties that tell the outcome.
local function properties_of(join)
  local property = require('queue/message').property
  local lines = {property('selaras_join_id', 'string', join.id), property('selaras_join_state', 'string', join.verdict)}
  lines[#lines + 1] = join.reason and property('selaras_join_reason', 'string', join.reason)
  for _, count in ipairs({'parts', 'succeeded', 'failed', 'cancelled', 'expired'}) do
    lines[#lines + 1] = property('selaras_join_' .. count, 'long', integer(join[count]))
  end
  return table.concat(lines)
end

-- Returns false if the partition has no room for it.
-- held  the job that the message is, if any
local function store_message(p, join, held, limits)
  local append, finish, room =
    require('queue/append')(p, {depth_max = limits.depth_max, bytes_max = limits.bytes_max, by_key = join.by_key})
  if room <= 0 then
    return false
  end
  local random, extras, content = unpack(joins.message_of(p, join))
  join.message = append(random, extras .. properties_of(join), content, p.now + join.delay_ms)
  if held then
    held.message, held.has_new_message = join.message, true
    records.save(p, {held})
  else
    require('join/plain-steps').add(p, join)
  end
  finish()
  return true
end

-- Writes the outcome and stores the message, both or neither.
-- limits  nil if the queue is being deleted
local function end_with_message(p, join, limits)
  local text_bytes, held = redis.call('HSTRLEN', p.JOIN_TEXTS, join.id), join.job and records.get(p, join.job)
  held = held and held.state == 'open' and held.message == 'held:' .. join.id and held
  local is_wanted = limits and text_bytes > 0 and (held or not join.job)
    and (join.verdict == 'succeeded' or not join.only_on_success)
  if is_wanted and not store_message(p, join, held, limits) then
    return
  end
  local ending = {records.get(p, join.id)}
  local its_error, error_of_last_step = require('join/failure')(p, join)
  ending[1].state, ending[1].reason, ending[1].value = join.verdict, join.reason, its_error
  if held and not is_wanted then
    held.state, held.reason, ending[2] = 'cancelled', limits and 'join_failed' or join.reason, held
    held.value = error_of_last_step
  end
  records.close(p, ending)
  if join.verdict == 'succeeded' or not (join.is_sealed and limits) then
    redis.call('HDEL', p.JOIN_TEXTS, join.id)
    parts.add_bytes(p, join, -text_bytes)
  end
  join.has_ended = true
end

local function schedule(p, join)
  if join.has_ended then
    redis.call('ZREM', p.JOINS_OPEN, join.id)
    redis.call('ZREM', p.JOINS_DUE, join.id)
  else
    redis.call('ZADD', p.JOINS_OPEN, integer(join.changed), join.id)
    redis.call('ZADD', p.JOINS_DUE, join.verdict and p.now_text or integer(join.deadline), join.id)
  end
  if join.repair then
    redis.call('ZADD', p.JOIN_VISITS, integer(join.paused_until or p.now), join.id)
  elseif (join.cancels or join.is_sealed and not join.verdict) and join.visited < join.last_place
    and parts.count_open(join) > 0 then
    local time = join.cancels and (join.paused_until or p.now) or join.changed + join.quiet_ms
    redis.call('ZADD', p.JOIN_VISITS, integer(time), join.id)
  else
    redis.call('ZREM', p.JOIN_VISITS, join.id)
  end
end

-- Stores a join that may have changed, and ends it if it can.
function joins.settle(p, join, limits)
  if not join.verdict and decide(p, join) and join.fail_fast then
    cancel_parts(p, join)
  end
  if join.verdict and not join.has_ended then
    join.repair = nil
    end_with_message(p, join, limits)
  end
  schedule(p, join)
  join.fixed = join.fixed or limits and limits.pages_history and 0
  joins.save(p, join)
end

-- Stores a new join, given its id, job, deadline and options.
-- message  as in message_of, if it has one
-- limits   also has its owner
function joins.create(p, join, message, limits)
  local JOIN_BYTES = 900
  local texts = message and cmsgpack.pack(unpack(message, 1, 3))
  join.created, join.changed, join.entered = p.now, p.now, p.now
  join.parts, join.succeeded, join.failed, join.cancelled, join.expired = 0, 0, 0, 0, 0
  join.dropped, join.last_place, join.visited, join.bytes = 0, 0, 0, 0
  if texts then
    redis.call('HSET', p.JOIN_TEXTS, join.id, texts)
  end
  records.save(p, {
    records.new(p, join.id, 'join', limits.owner),
    join.job and records.new(p, join.job, 'held:' .. join.id, limits.owner)
  })
  parts.add_bytes(p, join, JOIN_BYTES + 5 * #join.id + #(texts or ''))
  joins.settle(p, join, limits)
end

-- Cancels a join that has not ended. That overrides a verdict whose message still waits for space in the queue.
function joins.cancel(p, id, reason, limits)
  local join = joins.get(p, id)
  if join.verdict ~= 'cancelled' then
    join.verdict, join.reason, join.culprit = 'cancelled', reason, nil
    cancel_parts(p, join)
    joins.settle(p, join, limits)
  end
end

-- To be called when a user removes any message. If it is a plain step, the latest run of its join loses its message.
function joins.note_cancelled_message(p, seq, random)
  local id = require('join/plain-steps').sender_of(p, seq, random)
  local join = id and joins.get(p, require('rerun/links').latest(p, id))
  if join then
    parts.add_bytes(p, join, 0 - redis.call('HSTRLEN', p.JOIN_TEXTS, join.id))
    redis.call('HDEL', p.JOIN_TEXTS, join.id)
    join.delay_ms = nil
    joins.save(p, join)
  end
end

-- Ends some joins whose deadline has come, or whose message has waited for room. Returns how many.
function joins.settle_due(p, limits)
  local AT_ONCE, ended = 50, 0
  for _, id in ipairs(redis.call('ZRANGEBYSCORE', p.JOINS_DUE, '-inf', p.now_text, 'LIMIT', 0, AT_ONCE)) do
    local join = joins.get(p, id)
    joins.settle(p, join, limits)
    ended = ended + (join.has_ended and 1 or 0)
  end
  return ended
end

-- Ends some joins of a queue that is being deleted. Returns whether others are left.
function joins.end_with_queue(p)
  local AT_ONCE = 200
  for _, id in ipairs(redis.call('ZRANGE', p.JOINS_OPEN, 0, AT_ONCE - 1)) do
    local join = joins.get(p, id)
    join.verdict, join.reason, join.culprit = 'cancelled', 'queue_deleted', nil
    joins.settle(p, join, nil)
  end
  return redis.call('EXISTS', p.JOINS_OPEN) == 1
end

function joins.next_to_visit(p, skip)
  return redis.call('ZRANGEBYSCORE', p.JOIN_VISITS, '-inf', p.now_text, 'LIMIT', skip or 0, 1)[1]
end

-- Removes an ended join, except for its record. Returns the numbers of the pages whose pins the caller takes over.
function joins.hand_over(p, join)
  set_fixed(p, join, 0)
  require('join/plain-steps').remove(p, join)
  redis.call('HDEL', p.JOINS, join.id)
  redis.call('HDEL', p.JOIN_TEXTS, join.id)
  redis.call('ZREM', p.JOIN_VISITS, join.id)
  return parts.remove_all(p, join)
end

-- Does the same, and releases those pages. Afterwards its record has an entry in JOBS_ENDED, even if it was held.
function joins.remove(p, id)
  if redis.call('ZREM', p.JOINS_HELD, id) == 1 then
    records.put_back(p, records.get(p, id))
  end
  for _, number in ipairs(joins.hand_over(p, joins.get(p, id))) do
    require('archive/catalog').pin(p, number, -1)
  end
end

return joins
