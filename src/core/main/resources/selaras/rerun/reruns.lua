-- Turns the returning dead letter of a job into its rerun: a new job of the same sender, in the same partition.
local integer = require 'store/integer'
local links = require 'rerun/links'
local message = require 'queue/message'
local records = require 'job/records'

local reruns = {}

-- Returns an unused id of the form {<routing key>}...~rerun-<number> (JobIds in Java).
function reruns.new_id(p, id)
  local MAX_DIGITS, MAX_TRIES = 13, 8
  local stem, number = string.match(id, '^({.+}.*)~rerun%-(%d+)$')
  if not stem or #number > MAX_DIGITS then
    stem, number = string.find(id, '^{.+}') and id or '{' .. id .. '}', 0
  end
  p.rerun_ids = p.rerun_ids or {} -- those whose records this script has yet to save
  local tries, new = 0
  repeat
    tries = tries + 1
    new = stem .. '~rerun-' .. integer((tries > MAX_TRIES and p.now or number) + tries)
  until not (p.rerun_ids[new] or links.has_record(p, new) or links.get(p, new).size > 0)
  p.rerun_ids[new] = true
  return new
end

-- Undoes new_id, like RerunIds.stem in Java.
function reruns.without_rerun(id)
  return string.match(id, '^{(.+)}~rerun%-%d+$') or string.match(id, '^({.+}.+)~rerun%-%d+$') or id
end

-- Returns <owner> <message>:<created>:<joins> of a job whose record is in Redis (JobHeads in Java), or nil.
function reruns.head_of(p, id)
  local job = records.get(p, id)
  return job and job.owner .. ' ' .. job.message .. ':' .. integer(job.created) .. ':'
    .. (job.more and job.more.joins or '')
end

-- Returns the rerun of a message, with its new id and extras; or nil if this message has been rerun before. It is not
-- linked if the id has since gone to another job, and has no owner if the record has expired.
-- archived_head  the head that the node has read, in case the record is in a page; or ''
function reruns.prepare(p, random, extras, archived_head)
  local id = message.job_id(extras)
  local entry = links.get(p, id)
  if entry.random == random then
    return nil
  end
  local head = reruns.head_of(p, id) or archived_head
  local owner, its_random = string.match(head, '^(%S*) %d+%-(%w+):')
  local is_same, new_id = its_random == random, reruns.new_id(p, id)
  return {
    id = new_id, extras = message.with_job(extras, new_id), random = random, owner = is_same and owner or '',
    of = not entry.next and (is_same or not links.has_record(p, id)) and id, head = head
  }
end

-- Links a rerun whose message has been appended, and returns its record, which the caller saves.
-- link  that of the join of which it is a part, if any
function reruns.start(p, rerun, message_id, link)
  if rerun.of then
    links.add(p, rerun.of, rerun.id, rerun.random, rerun.head)
  end
  return records.new(p, rerun.id, message_id, rerun.owner, link)
end

return reruns
