-- Ends temporaries whose leases are over. If no node has swept for outage_ms, the cluster was down and nobody could
-- renew. The owners then get as much time again for it.
-- Returns two lists of at most max remains: of what has ended now, and of what is due for its second removal;
-- and 0 if no later sweep has work
local temporaries = require 'temporary/temporaries'

local t = temporaries.open(args)
local GRACE_MAX_MS = 30000

local latest, resumes = unpack(redis.call('HMGET', t.SWEEPS, 'latest', 'resumes'))
if latest and t.now - latest > t.outage_ms then
  resumes = string.format('%.0f', t.now + math.min(t.now - latest, GRACE_MAX_MS))
  redis.call('HSET', t.SWEEPS, 'resumes', resumes)
end
if t.now >= tonumber(resumes or 0) then
  for _, name in ipairs(redis.call('ZRANGEBYSCORE', t.LEASES, '-inf', t.now_text, 'LIMIT', 0, t.max)) do
    temporaries.finish(t, name)
  end
end
if redis.call('EXISTS', t.LEASES) == 1 then
  redis.call('HSET', t.SWEEPS, 'latest', t.now_text)
else
  redis.call('DEL', t.SWEEPS)
end

local expired = t.remains
t.remains = {}
for _, name in ipairs(redis.call('ZRANGEBYSCORE', t.ENDED, '-inf', t.now_text, 'LIMIT', 0, t.max)) do
  temporaries.leave_remains(t, name) -- which makes it due again, in case this node dies
end
return {expired, t.remains, redis.call('EXISTS', t.LEASES, t.ENDED)}
