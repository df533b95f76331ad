-- Chooses the content of the next page of the archive: the oldest finished jobs, and then results that joins have
-- copied. A finished join leaves with all its parts; if they do not fit, they go first, one run of places per page.
--   page_bytes, page_items  the size and the number of items at which a page ends
-- Returns the time in ms; the size; the chosen entries of JOBS_ENDED, whose records the node reads itself; the key and
--         the value of each other item (ArchivePage in Java); the plan for archive/enter, as JSON; and 1 if another
--         call may find more
local holds = require 'join/holds'
local integer = require 'store/integer'
local joins = require 'join/joins'
local parts = require 'join/parts'
local records = require 'job/records'

local p = require('queue/partition').open(args)
local JOINS_AT_ONCE = 200
local entries, items, plan, bytes, joins_seen = {}, {}, {runs = {}, copies = {}, notes = {}}, 0, 0
local notes = 0 -- these items go with their records, and do not count

local function has_space()
  return bytes < args.page_bytes and #entries + #items / 2 - notes < args.page_items
end

local function add_item(key, value)
  items[#items + 1], items[#items + 2], bytes = key, value, bytes + #key + #value
end

local function add_notes(id)
  local text = p:has('RERUNS') and require('rerun/archived').notes_of(require('rerun/entries').read(p, id))
  if text then
    add_item('notes:' .. id, text)
    plan.notes[id], notes = text, notes + 1
  end
end

local function add_part(join, place)
  local outcome = parts.outcome_at(p, join, place)
  if outcome then -- else it was withdrawn
    add_item('part:' .. place .. ':' .. integer(join.created) .. ':' .. join.id, outcome)
  end
end

-- Returns whether all of its remaining parts have fit.
local function add_join(join)
  local run = {created = join.created, after = join.archived_to or 0, last = join.archived_to or 0}
  while run.last < join.last_place and has_space() do
    run.last = run.last + 1
    add_part(join, integer(run.last))
  end
  plan.runs[join.id] = run
  if run.last == join.last_place then
    local blueprint = require('join/repairs').blueprint(p, join)
    if blueprint then
      add_item('blueprint:' .. join.id, blueprint)
    end
    add_item('join:' .. join.id,
      cjson.encode({progress = joins.describe(join), lastPlace = join.last_place, runs = join.runs or ''}))
  end
  return run.last == join.last_place
end

local has_skipped = records.drop_void_entries(p)
local held, must_stay = {}, records.staying_check(p)
for _, entry in ipairs(records.oldest_ended(p)) do
  if not has_space() or joins_seen == JOINS_AT_ONCE then
    break
  end
  local _, size, id = records.parse_entry(entry)
  local may_leave = not must_stay(id)
  local join = may_leave and not size and joins.get(p, id)
  joins_seen = joins_seen + (join and 1 or 0)
  if join and (parts.count_open(join) > 0 or holds.is_needed(p, join)) then
    holds.hold(p, join)
    held[entry] = true
  elseif join and add_join(join) or size and may_leave then
    entries[#entries + 1], bytes = entry, bytes + (size or 0)
    add_notes(id)
  end
end
if next(held) then
  records.take_ended(p, function(entry) return held[entry] end)
end

for _, id in ipairs(redis.call('ZRANGE', p.JOINS_COPIES, 0, JOINS_AT_ONCE - 1)) do
  local join, places = has_space() and not plan.runs[id] and joins.get(p, id), {}
  for _, place in ipairs(join and parts.long_copies(p, join, args.page_items) or {}) do
    if has_space() then
      add_part(join, place)
      places[#places + 1] = place
    end
  end
  plan.copies[id] = places[1] and {created = join.created, places = places}
end
local is_full = not has_space() or joins_seen == JOINS_AT_ONCE
return {p.now, bytes, entries, items, cjson.encode(plan), (is_full or has_skipped or next(held)) and 1 or 0}
