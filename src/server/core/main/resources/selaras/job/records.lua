-- The records of the jobs of a partition, and the notices that tell their joins of their ends.
--   JOBS        hash: id -> record. An id is escaped as in the extras (queue/message), so it has no colon or semicolon
--   JOB_OF      hash: sequence -> id, of each message that is an open job
--   JOBS_ENDED  list: <ms when it ended>:<size, or j for a join>:<id> of each ended job, in that order
--   <JOBS_ENDED>:void  hash: id -> how many of its entries in JOBS_ENDED belong to records that were discarded
--   NOTICES     hash: <link>;<id> -> <state>:<reason>:<value>, until a node has carried it to the join (join/notices).
--               One with a long value ends after the reason and cites the record, so that many joins need no copies.
--               That of an archived job is @<number of its page>, and pins that page
--   <NOTICES>:cited  hash: id -> the number of notices that cite its record, which cannot expire before them
--
-- A job is a table with its id, and these fields of its record:
--   state       'open', or its outcome. An ended record never changes
--   message     the id of its message; 'join'; 'held:<id>' while that join has not sent its message; or 'none'
--   owner       the fingerprint of its sender
--   links       those of the joins of which an open job is a part (job/join-links), or nil
--   adopted_by  the link of the join that has submitted an open job again. No other join cancels it
--   is_awaited  who is notified when it ends: true for all nodes, or the name of one
--   created, started, ended, deliveries, reason, progress
--   value       its result if it has succeeded, the id of the job that a duplicate has joined, or its latest error
--   more        nil, or a table of the strings that few jobs have: attempts (job/attempts); last_started, the ms of the
--               last of several deliveries; and joins, the links of a finished part that did not succeed at once
local call_with_all = require 'store/call-with-all'
local counts = require 'job/counts'
local finished = require 'job/finished'
local integer = require 'store/integer'

local records = {}
local OPEN_OVERHEAD, ENDED_OVERHEAD, NOTICE_OVERHEAD = 170, 100, 80
local OLDEST = 2000 -- how many entries at the head of JOBS_ENDED are considered for a page

local function pack(job)
  local stored = cmsgpack.pack(job.state, job.message, job.owner, job.created, job.links, job.is_awaited, job.started,
    job.ended, job.deliveries, job.reason, job.progress, job.value)
    .. (job.more and cmsgpack.pack(job.adopted_by, job.more) or job.adopted_by and cmsgpack.pack(job.adopted_by) or '')
  job.size = (job.state == 'open' and OPEN_OVERHEAD or ENDED_OVERHEAD) + 2 * #job.id + #stored
  return stored
end

local function unpack_job(id, stored)
  local state, message, owner, created, links, is_awaited, started, ended, deliveries, reason, progress, value,
    adopted_by, more = cmsgpack.unpack(stored)
  return {
    id = id, state = state, message = message, owner = owner, created = created, links = links, is_awaited = is_awaited,
    started = started, ended = ended, deliveries = deliveries, reason = reason, progress = progress, value = value,
    adopted_by = adopted_by, more = more,
    size = (state == 'open' and OPEN_OVERHEAD or ENDED_OVERHEAD) + 2 * #id + #stored
  }
end

function records.get(p, id)
  local stored = redis.call('HGET', p.JOBS, id)
  return stored and unpack_job(id, stored) or nil
end

-- Returns a list with the job of each id, or false. There are at most a thousand.
function records.get_all(p, ids)
  local jobs = redis.call('HMGET', p.JOBS, unpack(ids))
  for i, stored in ipairs(jobs) do
    jobs[i] = stored and unpack_job(ids[i], stored)
  end
  return jobs
end

function records.new(p, id, message, owner, links)
  return {
    id = id, state = 'open', message = message, owner = owner or '', created = p.now, links = links, size = 0,
    has_new_message = true
  }
end

-- Stores open jobs that are new or have changed. Returns whether they are the first records of the partition.
function records.save(p, jobs)
  local all, by_sequence, added = {}, {}, 0
  for i, job in ipairs(jobs) do
    local before, seq = job.size, job.has_new_message and require('queue/message').sequence_in(job.message)
    all[2 * i - 1], all[2 * i] = job.id, pack(job)
    added = added + job.size - before
    if seq then
      by_sequence[#by_sequence + 1], by_sequence[#by_sequence + 2] = seq, job.id
      p.exists.JOB_OF = true
    end
  end
  call_with_all('HSET', p.JOBS, all)
  call_with_all('HSET', p.JOB_OF, by_sequence)
  return counts.add_bytes(p, added) == added
end

-- Wakes the node that carries the notices of this partition, and visits the parts of its joins.
function records.call_carrier(p)
  redis.call('PUBLISH', 'selaras:q:notices', string.match(p.prefix, '{(.+)}'))
end

local function cited(p)
  return p.NOTICES .. ':cited'
end

-- Returns the id of the job whose record a notice cites, or nil.
local function cited_by(field, notice)
  return string.find(notice, '^%l+:[%l_]*$') and string.match(field, ';(.*)$')
end

local function add_notices(p, notices, job, links)
  local LONGEST_COPY = 300
  local value, size = job.value or '', 0
  local cites = #value > LONGEST_COPY
  local outcome = job.state .. ':' .. (job.reason or '') .. (cites and '' or ':' .. value)
  for link in require('job/join-links').each_link(links) do
    if cites then
      redis.call('HINCRBY', cited(p), job.id, 1)
    end
    notices[#notices + 1], notices[#notices + 2] = link .. job.id, outcome
    size = size + NOTICE_OVERHEAD + #link + #job.id + #outcome
  end
  return size
end

local function store_notices(p, notices)
  if notices[1] and redis.call('EXISTS', p.NOTICES) == 0 then -- else the carrier is at work, and goes on to the end
    records.call_carrier(p)
  end
  call_with_all('HSET', p.NOTICES, notices)
end

function records.has_notice(p, link, id)
  return redis.call('HEXISTS', p.NOTICES, link .. id) == 1
end

local function page_cited_by(notice)
  return tonumber(string.match(notice, '^@(%d+)$') or '')
end

-- Tells a join of a job that has ended before it became a part. The job may be an archived one.
function records.notify(p, job, link)
  if records.has_notice(p, link, job.id) then
    return
  end
  local notices = job.page and {link .. job.id, '@' .. integer(job.page.number)} or {}
  if job.page then
    require('archive/catalog').pin(p, job.page.number, 1)
    counts.add_bytes(p, NOTICE_OVERHEAD + #notices[1] + #notices[2], 'result_bytes')
  else
    counts.add_bytes(p, add_notices(p, notices, job, link), 'result_bytes')
  end
  store_notices(p, notices)
end

-- Returns the outcome that a notice tells, with its value; or @<name of its page>, and then also that page.
function records.read_notice(p, field)
  local notice = redis.call('HGET', p.NOTICES, field)
  local id, number = cited_by(field, notice), page_cited_by(notice)
  local job, name = id and records.get(p, id), number and require('archive/catalog').page_name(p, number)
  if name then
    return '@' .. name, require('archive/catalog').page(p, number)
  end
  return job and notice .. ':' .. job.value or (id or number) and 'cancelled:lost:' or notice
end

function records.remove_notices(p, fields)
  local size = 0
  for _, field in ipairs(fields) do
    local notice = redis.call('HGET', p.NOTICES, field)
    local id = notice and cited_by(field, notice)
    if id and redis.call('HINCRBY', cited(p), id, -1) <= 0 then
      redis.call('HDEL', cited(p), id)
    elseif notice and page_cited_by(notice) then
      require('archive/catalog').pin(p, page_cited_by(notice), -1)
    end
    size = size + (notice and NOTICE_OVERHEAD + #field + #notice or 0)
  end
  if size > 0 then
    call_with_all('HDEL', p.NOTICES, fields)
    counts.add_bytes(p, -size, 'result_bytes')
  end
end

-- Completes the record of a job that did not succeed at once, and counts it unless it has succeeded.
local function note_trouble(p, job)
  local last_started = (job.deliveries or 0) > 1 and job.last_started or nil
  if job.links or last_started then
    job.more = job.more or {}
    job.more.joins, job.more.last_started = job.links, last_started
  end
  if job.state ~= 'succeeded' and job.reason ~= 'queue_deleted' and job.reason ~= 'duplicate' then
    counts.add(p, 'jobs_' .. job.state, 1)
  end
end

-- Writes the outcomes of open jobs, whose state the caller has set. Nothing else ends a job.
function records.close(p, jobs)
  if not jobs[1] then
    return
  end
  local all, ended, notices, freed, added = {}, {}, {}, 0, 0
  local is_indexed, job_bytes, result_bytes, succeeded =
    unpack(redis.call('HMGET', p.COUNTS, 'indexed_after', 'job_bytes', 'result_bytes', 'jobs_succeeded'))
  for i, job in ipairs(jobs) do
    succeeded = (succeeded or 0) + (job.state == 'succeeded' and 1 or 0)
    if is_indexed and (job.state ~= 'succeeded' or (job.deliveries or 0) > 1) then
      note_trouble(p, job)
    end
    if job.more and job.more.attempts then
      counts.add(p, 'attempt_bytes', -#job.more.attempts)
    end
    if job.is_awaited then
      require('job/notify')(p, job.id, job.is_awaited)
    end
    added, freed = added + (job.links and add_notices(p, notices, job, job.links) or 0), freed + job.size
    job.links, job.adopted_by, job.is_awaited, job.ended = nil, nil, nil, job.ended or p.now
    all[2 * i - 1], all[2 * i] = job.id, pack(job)
    ended[i] = (job.ended == p.now and p.now_text or integer(job.ended)) .. ':'
      .. (job.message == 'join' and 'j' or integer(job.size)) .. ':' .. job.id
    added = added + job.size
  end
  call_with_all('HSET', p.JOBS, all)
  call_with_all('RPUSH', p.JOBS_ENDED, ended)
  store_notices(p, notices)
  freed = freed + require('job/checkpoints').remove(p, jobs)
  added = added + (is_indexed and finished.add_to_index(p, jobs) or 0)
  counts.set_totals(p, (job_bytes or 0) + added - freed, (result_bytes or 0) + added, added, is_indexed and succeeded)
end

local function void(p)
  return p.JOBS_ENDED .. ':void'
end

-- Copies the value of a job into the notices that cite its record.
local function end_citations(p, job)
  local notices = redis.call('HDEL', cited(p), job.id) == 1 and redis.call('HGETALL', p.NOTICES) or {}
  for i = 1, #notices, 2 do
    if cited_by(notices[i], notices[i + 1]) == job.id then
      redis.call('HSET', p.NOTICES, notices[i], notices[i + 1] .. ':' .. job.value)
      counts.add_bytes(p, 1 + #job.value, 'result_bytes')
    end
  end
end

-- Removes an ended record before its time. Its entry in JOBS_ENDED is only marked, since finding it would take O(n).
function records.discard(p, job)
  end_citations(p, job)
  redis.call('HDEL', p.JOBS, job.id)
  redis.call('HINCRBY', void(p), job.id, 1)
  counts.add_bytes(p, -job.size - finished.remove_from_index(p, {job.id}), 'result_bytes')
end

local function remove_void_mark(p, id)
  if redis.call('HINCRBY', void(p), id, -1) == 0 then
    redis.call('HDEL', void(p), id)
  end
end

-- Returns the time, the size and the id in an entry of JOBS_ENDED. A join has no size.
function records.parse_entry(entry)
  local time, size, id = string.match(entry, '^(%d+):(%w+):(.*)$')
  return tonumber(time), tonumber(size), id
end

-- Returns the time in the first entry of JOBS_ENDED, or false.
function records.first_ended(p)
  local entry = redis.call('LINDEX', p.JOBS_ENDED, '0')
  return entry and records.parse_entry(entry)
end

function records.oldest_ended(p)
  return redis.call('LRANGE', p.JOBS_ENDED, 0, OLDEST - 1)
end

-- Calls a function for each of the oldest entries of JOBS_ENDED in turn, and removes those for which it returns true.
-- Returns whether there were any.
function records.take_ended(p, takes)
  local entries, last, staying = records.oldest_ended(p), 0, {}
  for i, entry in ipairs(entries) do
    if takes(entry) then
      entries[i], last = false, i
    end
  end
  for i = last, 1, -1 do
    staying[#staying + 1] = entries[i] or nil
  end
  redis.call('LTRIM', p.JOBS_ENDED, last, -1)
  call_with_all('LPUSH', p.JOBS_ENDED, staying)
  return last > 0
end

-- Returns the entry of a join to the head of JOBS_ENDED, from where it was taken.
function records.put_back(p, job)
  redis.call('LPUSH', p.JOBS_ENDED, integer(job.ended) .. ':j:' .. job.id)
end

-- Removes those of the oldest entries whose records were discarded. Returns whether there were any.
function records.drop_void_entries(p)
  return redis.call('EXISTS', void(p)) == 1 and records.take_ended(p, function(entry)
    local id = select(3, records.parse_entry(entry))
    local is_void = redis.call('HEXISTS', void(p), id) == 1
    if is_void then
      remove_void_mark(p, id)
    end
    return is_void
  end)
end

-- Points the notices that cite some records at the new page that has these records.
function records.cite_page(p, ids, page)
  local is_paged, replaced, added = {}, '@' .. integer(page.number), 0
  for _, id in ipairs(redis.call('EXISTS', cited(p)) == 1 and ids or {}) do
    is_paged[id] = redis.call('HDEL', cited(p), id) == 1 or nil
  end
  local notices = next(is_paged) and redis.call('HGETALL', p.NOTICES) or {}
  for i = 1, #notices, 2 do
    if is_paged[cited_by(notices[i], notices[i + 1]) or ''] then
      redis.call('HSET', p.NOTICES, notices[i], replaced)
      page.pins, added = page.pins + 1, added + #replaced - #notices[i + 1]
    end
  end
  counts.add_bytes(p, added, 'result_bytes')
end

-- Returns a function that tells whether an id cannot be archived now: its entry is void, or its record is cited and
-- there are too many notices for cite_page to search.
function records.staying_check(p)
  local SEARCHED = 20000
  local has_cited, has_void = redis.call('HLEN', p.NOTICES) > SEARCHED, redis.call('EXISTS', void(p)) == 1
  return function(id)
    return has_cited and redis.call('HEXISTS', cited(p), id) == 1
      or has_void and redis.call('HEXISTS', void(p), id) == 1
  end
end

-- Removes ended records of this total size, whose entries have left JOBS_ENDED.
function records.delete(p, ids, size)
  call_with_all('HDEL', p.JOBS, ids)
  counts.add_bytes(p, 0 - size - finished.remove_from_index(p, ids), 'result_bytes')
end

-- Removes some records that have ended before a time. Returns how many it has looked at, or 0 if no work is left.
-- forget_join  removes the rest of a join, and returns false if that is still needed
function records.forget(p, before, forget_join)
  local AT_ONCE, JOIN_WEIGHT = 1000, 10
  if (records.first_ended(p) or math.huge) > before then
    return 0
  end
  local ids, staying, size, looked, work = {}, {}, 0, 0, 0
  local has_cited, has_void = redis.call('EXISTS', cited(p)) == 1, redis.call('EXISTS', void(p)) == 1
  for _, entry in ipairs(redis.call('LRANGE', p.JOBS_ENDED, 0, AT_ONCE - 1)) do
    local ended, its_size, id = records.parse_entry(entry)
    if ended > before or work >= AT_ONCE then
      break
    end
    local is_cited = has_cited and redis.call('HEXISTS', cited(p), id) == 1
    if has_void and redis.call('HEXISTS', void(p), id) == 1 then
      remove_void_mark(p, id)
    elseif not is_cited and (its_size or forget_join(id)) then
      ids[#ids + 1], size = id, size + (its_size or records.get(p, id).size)
    else
      staying[#staying + 1] = p.now_text .. ':' .. (its_size or 'j') .. ':' .. id
    end
    looked, work = looked + 1, work + (its_size and 1 or JOIN_WEIGHT)
  end
  redis.call('LTRIM', p.JOBS_ENDED, looked, -1)
  call_with_all('RPUSH', p.JOBS_ENDED, staying)
  records.delete(p, ids, size)
  return (looked > #staying or work >= AT_ONCE) and looked or 0
end

function records.exist(p)
  return redis.call('EXISTS', p.JOBS, p.NOTICES, p.ARCHIVE) > 0
end

return records
