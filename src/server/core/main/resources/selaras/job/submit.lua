-- Makes the records for the jobs among the messages of queue/produce, which has these arguments for it:
--   owner        the fingerprint of the sender, if it has one
--   awaited_at   the node to notify when these jobs end, if any
--   link         that of the join of which the jobs are parts, if any; and may_read (job/jobs)
--   link_until   the ms after which that join may have given them up
--   heads        of each message that returns from a dead-letter queue: = and the head of its job (rerun/reruns).
--                '' for the others; missing if there is none
local jobs = require 'job/jobs'
local message = require 'queue/message'
local records = require 'job/records'
local reuse = require 'job/reuse'

-- Returns four functions. The first takes the place of a message, and returns its result for queue/produce if it must
-- not be stored, and whether that is lasting. The second takes the place and the id of a message that was appended. The
-- third stores the records, and has to be called before the messages are stored, since one may replace another.
-- The fourth takes the place of a unique job and the id of the job that it has joined, and makes its ended record.
return function(p, args)
  local ids, by_id, new, reruns, duplicates = {}, {}, {}, {}, {}
  for i, extras in ipairs(args.extras) do
    ids[i] = message.job_id(extras) or ''
  end
  for from = 1, #ids, 1000 do
    local some = {unpack(ids, from, math.min(from + 999, #ids))}
    for _, job in ipairs(records.get_all(p, some)) do
      if job and not by_id[job.id] then
        by_id[job.id] = jobs.end_if_orphan(p, job)
      end
    end
    for id, job in pairs(require('archive/catalog').find_jobs(p, some)) do
      by_id[id] = by_id[id] or job
    end
  end

  local function refusal(i)
    local job = by_id[ids[i]]
    if args.link and p.now > tonumber(args.link_until) then
      return 'late', false
    elseif args.heads and args.heads[i] ~= '' then
      reruns[i] = require('rerun/reruns').prepare(p, args.randoms[i], args.extras[i], string.sub(args.heads[i], 2))
      args.extras[i] = reruns[i] and reruns[i].extras or args.extras[i]
      return not reruns[i] and 'duplicate 0-0', true
    elseif not job or reuse.is_allowed(p, job, args) then
      return nil
    elseif job.page then -- the node reads the id of its message there, and uses join/link to make it a part
      return 'archived ' .. job.page.name, true
    end
    local why = args.link and job.size > 0 and jobs.link(p, job, args, true)
    return why or 'duplicate ' .. (message.sequence_in(job.message) and job.message or '0-0'), not why
  end

  local function add(i, message_id)
    if reruns[i] then
      new[#new + 1] = require('rerun/reruns').start(p, reruns[i], message_id, args)
    elseif ids[i] ~= '' then
      reuse.free_id(p, ids[i], by_id[ids[i]])
      new[#new + 1] = records.new(p, ids[i], message_id, args.owner, args.link)
      by_id[ids[i]], new[#new].is_awaited = new[#new], args.awaited_at
    end
  end

  local function save()
    if new[1] and records.save(p, new) then
      require('job/counts').start_index(p)
    end
    records.close(p, duplicates)
  end

  local function record_duplicate(i, joined_id)
    reuse.free_id(p, ids[i], by_id[ids[i]])
    local job = records.new(p, ids[i], 'none', args.owner)
    job.state, job.reason, job.value = 'cancelled', 'duplicate', joined_id
    by_id[job.id], duplicates[#duplicates + 1] = job, job
  end

  return refusal, add, save, record_duplicate
end
