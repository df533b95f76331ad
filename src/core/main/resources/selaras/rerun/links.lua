-- Records what happens to a job after its outcome. The job's own record cannot, because it may already be in a page.
--   RERUNS  hash: id -> the job's entry. It is kept as long as the record of that job or of its latest run
--
-- An entry has these fields, all optional:
--   previous, next  the ids of the runs before and after this one
--   first           the id of the first run, unless that is previous
--   latest          only for the first run: the id of the newest one, unless that is next
--   since           the ms of the first rerun, which tells the first run from a later job with the same id
--   random          the random part of the id of the message that was rerun, without the mark of a move
--   moved           <queue>:<message id> of its copy in a dead-letter queue
--   origin          <id>:<message>:<created>:<joins> of the first earlier run that had a message
local records = require 'job/records'

local links = {}
local OVERHEAD = 70

local function read(p, id)
  local entry, stored = {id = id, size = 0}, p:has('RERUNS') and redis.call('HGET', p.RERUNS, id)
  if stored then
    entry.previous, entry.next, entry.first, entry.latest, entry.since, entry.random, entry.moved, entry.origin =
      cmsgpack.unpack(stored)
    entry.size = OVERHEAD + #id + #stored
  end
  return entry
end

local function write(p, it)
  local stored = cmsgpack.pack(it.previous, it.next, it.first, it.latest, it.since, it.random, it.moved, it.origin)
  redis.call('HSET', p.RERUNS, it.id, stored)
  records.count(p, OVERHEAD + #it.id + #stored - it.size)
  p.exists.RERUNS = true
end

function links.get(p, id)
  return read(p, id)
end

-- Returns the entry of the first run, or the given one if there is no earlier run or its id has been reused.
local function first_run(p, entry)
  local first = entry.previous and read(p, entry.first or entry.previous)
  return first and first.next and first.since == entry.since and first or entry
end

local function latest_id(p, entry)
  local MAX_STEPS = 8 -- one is enough, unless the first id has been reused
  for _ = 1, MAX_STEPS do
    if entry.next then
      local first = first_run(p, entry)
      entry = read(p, first.latest or first.next)
    end
  end
  return entry.id
end

-- Returns the id of the newest run of a job, which may be the job itself.
function links.latest(p, id)
  return latest_id(p, read(p, id))
end

-- Returns a list with previous, next, the id of the newest run, moved and origin, each perhaps ''; or an empty list.
function links.describe(p, id)
  local it = read(p, id)
  return it.size > 0
    and {it.previous or '', it.next or '', it.next and latest_id(p, it) or '', it.moved or '', it.origin or ''} or {}
end

-- Links a job that has no next run yet to its rerun.
-- head  see reruns.head_of; nil or '' if it is unknown
function links.add(p, id, rerun_id, random, head)
  local entry, run = read(p, id), string.match(head or '', '^%S* (%d.*)$')
  local first = first_run(p, entry)
  entry.next, entry.random, entry.since = rerun_id, random, entry.since or p.now
  write(p, entry)
  write(p, {
    id = rerun_id, size = 0, previous = id, first = first.id ~= id and first.id or nil, since = entry.since,
    origin = entry.origin or run and id .. ':' .. run
  })
  if first ~= entry then
    first.latest = rerun_id
    write(p, first)
  end
end

function links.has_record(p, id)
  return redis.call('HEXISTS', p.JOBS, id) == 1 or require('archive/catalog').find_job(p, id) ~= nil
end

-- Notes where the dead letter of a job has gone, unless the entries already take a quarter of the quota.
function links.note_move(p, id, moved, quota)
  local entry, size = read(p, id), OVERHEAD + #id + #moved
  if links.has_record(p, id) and (quota == 0 or redis.call('HLEN', p.RERUNS) * size < quota / 4) then
    entry.moved = moved
    write(p, entry)
  end
end

function links.remove(p, id)
  local size = read(p, id).size
  if size > 0 then
    redis.call('HDEL', p.RERUNS, id)
    records.count(p, -size)
  end
end

-- Removes the expired entries in a random sample. Returns how many, or 0 if another sample is not worthwhile.
function links.remove_expired(p)
  local SAMPLE, FEW, removed = 100, 10, 0
  for _, id in ipairs(redis.call('HRANDFIELD', p.RERUNS, SAMPLE)) do
    if not links.has_record(p, id) and not links.has_record(p, links.latest(p, id)) then
      links.remove(p, id)
      removed = removed + 1
    end
  end
  return removed > FEW and removed or 0
end

return links
