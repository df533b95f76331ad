-- Decides whether a new job or join may take the id of an ended one. A record keeps work from being done twice, so it
-- must not block work that was thrown away unfinished, or the jobs of a queue that was deleted and created again.
local records = require 'job/records'

local reuse = {}
local WAS_THROWN_AWAY = {purged = true, deleted = true, dropped = true, lost = true, join_ended = true}

function reuse.was_thrown_away(job)
  return WAS_THROWN_AWAY[job.reason] and job.message ~= 'join'
end

-- job   may be an archived one, or a duplicate that this script has yet to store, which has no time of its end
-- args  owner and link as in job/submit
function reuse.is_allowed(p, job, args)
  if job.state == 'open' or not job.ended or args.link and records.has_notice(p, args.link, job.id) then
    return false
  end
  return reuse.was_thrown_away(job) and job.owner == (args.owner or '')
    or job.page and require('archive/catalog').is_reusable_by(p, job, args.owner or '')
    or job.ended <= tonumber(redis.call('HGET', p.COUNTS, 'deleted_at') or 0)
end

-- Removes the earlier job with an id, if there is one, and its links to reruns. The caller then saves the new record,
-- which hides an archived one.
function reuse.free_id(p, id, job)
  require('rerun/links').remove(p, id)
  if job and not job.page then
    if job.message == 'join' then
      require('join/joins').remove(p, job.id)
    end
    records.discard(p, job)
  end
end

return reuse
