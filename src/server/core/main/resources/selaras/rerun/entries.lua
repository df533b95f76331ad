-- Stores what happens to a job after its outcome. The job's own record cannot, because it may already be in a page.
--   RERUNS  hash: id -> the job's entry. It stays until it moves to the archive (rerun/archived), or else as long as
--           the record of that job or of its latest run
--
-- An entry has these fields, all optional:
--   previous, next  the ids of the runs before and after this one
--   first           the id of the first run, unless that is previous
--   latest          only for the first run: the id of the newest one, unless that is next
--   since           the ms of the first rerun, which tells the first run from a later job with the same id
--   random          the random part of the id of the message that was rerun, without the mark of a move
--   moved           <queue>:<message id> of its copy in a dead-letter queue
--   origin          <id>:<message>:<created>:<joins> of the first earlier run that had a message
--   joins           the links of the older joins to which it was added after it had ended
--   is_withdrawn    whether a user has cancelled this join or final step after it had ended
local counts = require 'job/counts'

local entries = {OVERHEAD = 70}

function entries.read(p, id)
  local it, stored = {id = id, size = 0}, p:has('RERUNS') and redis.call('HGET', p.RERUNS, id)
  if stored then
    it.previous, it.next, it.first, it.latest, it.since, it.random, it.moved, it.origin, it.joins, it.is_withdrawn =
      cmsgpack.unpack(stored)
    it.size = entries.OVERHEAD + #id + #stored
  end
  return it
end

function entries.remove(p, it)
  if it.size > 0 then
    redis.call('HDEL', p.RERUNS, it.id)
    counts.add_bytes(p, -it.size)
  end
end

-- Removes an entry that has nothing left.
function entries.write(p, it)
  if not (it.previous or it.next or it.moved or it.joins or it.is_withdrawn) then
    return entries.remove(p, it)
  end
  local stored = cmsgpack.pack(it.previous, it.next, it.first, it.latest, it.since, it.random, it.moved, it.origin,
    it.joins, it.is_withdrawn)
  redis.call('HSET', p.RERUNS, it.id, stored)
  counts.add_bytes(p, entries.OVERHEAD + #it.id + #stored - it.size)
  p.exists.RERUNS = true
end

return entries
