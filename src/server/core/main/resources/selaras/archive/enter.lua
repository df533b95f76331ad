-- Adds a safely stored page to the archive, and removes its content from Redis. Whatever has expired, moved or become
-- needed since archive/choose is left alone, so a repeated or competing call has no effect.
--   page           its name
--   entries, plan  from archive/choose
--   ended_from     the ms when its oldest job ended, or 0
--   states         the numbers of its records that succeeded, failed, were cancelled and expired
--   deadline       see pages/enter
local catalog = require 'archive/catalog'
local joins = require 'join/joins'
local parts = require 'join/parts'
local records = require 'job/records'

local p = require('queue/partition').open(args)
if p.now > args.deadline or redis.call('ZSCORE', p.ARCHIVE_PAGES, args.page) then
  return
end
local plan, page = cjson.decode(args.plan), catalog.new_page(p)

local function count_job_bytes()
  return redis.call('HGET', p.COUNTS, 'job_bytes') or 0
end
local complete = {}

for id, run in pairs(plan.runs) do
  local join = joins.get_same(p, {id = id, created = run.created})
  local is_next = join and (join.archived_to or 0) == run.after
  if is_next and run.last == join.last_place then
    complete[id] = join
  elseif is_next then
    parts.note_run(p, join, run.last, page)
    joins.save(p, join)
  end
end

for id, copies in pairs(plan.copies) do
  local join = joins.get_same(p, {id = id, created = copies.created})
  if join then
    parts.page_out_copies(p, join, copies.places, page)
    joins.save(p, join)
  end
end

page.weight = count_job_bytes()
local is_chosen = require('store/set-of')(args.entries)
local must_stay, ids, times, record_bytes = records.staying_check(p), {}, {}, 0
records.take_ended(p, function(entry)
  if not is_chosen[entry] then
    return false
  end
  local time, size, id = records.parse_entry(entry)
  if must_stay(id) or not (size or complete[id]) then
    return false
  end
  for _, number in ipairs(size and {} or joins.hand_over(p, complete[id])) do
    page.holds[#page.holds + 1] = tonumber(number)
  end
  page.weight = page.weight + (not size and complete[id].paged_bytes or 0)
  ids[#ids + 1], times[#times + 1], record_bytes = id, time, record_bytes + (size or records.get(p, id).size)
  return true
end)

if ids[1] or page.pins > 0 then
  for i, state in ipairs({'succeeded', 'failed', 'cancelled', 'expired'}) do
    page[state] = tonumber(args.states[i])
  end
  local values = {}
  for _, job in ipairs(page.cancelled > 0 and ids[1] and records.get_all(p, ids) or {}) do
    values[#values + 1] = require('job/reuse').was_thrown_away(job) and {job.id .. ';' .. job.owner, 0} or nil
  end
  records.delete(p, ids, record_bytes)
  page.name, page.from, page.weight = args.page, args.ended_from, page.weight - count_job_bytes()
  records.cite_page(p, ids, page)
  require('rerun/archived').move(p, ids, plan.notes, values)
  catalog.append_page(p, page, ids, times, values)
  if p:has('JOB_OF') then
    p:announce() -- results may have held back the deliveries
  end
end
