-- Ends temporaries whose leases are over. If no node has swept for a while, the cluster was down and nobody could
-- renew. The owners then get as much time again for it.
-- Returns two lists of remains (temporaries.lua): of what has ended now, and of what is due for its second removal
local temporaries = require 'temporary/temporaries'

local t = temporaries.open(KEYS)
local linger_ms = ARGV[1] -- see temporaries.lua
local most = ARGV[2] -- the maximum number of names for each list
local outage_ms = tonumber(ARGV[3]) -- the time without a sweep that counts as an outage
local GRACE_MAX_MS = 30000

local latest, resumes = unpack(redis.call('HMGET', t.SWEEPS, 'latest', 'resumes'))
if latest and t.now - latest > outage_ms then
  resumes = string.format('%.0f', t.now + math.min(t.now - latest, GRACE_MAX_MS))
  redis.call('HSET', t.SWEEPS, 'resumes', resumes)
end
if t.now >= tonumber(resumes or 0) then
  for _, name in ipairs(redis.call('ZRANGEBYSCORE', t.LEASES, '-inf', t.now_text, 'LIMIT', 0, most)) do
    temporaries.finish(t, name, linger_ms)
  end
end
if redis.call('EXISTS', t.LEASES) == 1 then
  redis.call('HSET', t.SWEEPS, 'latest', t.now_text)
else
  redis.call('DEL', t.SWEEPS)
end

local expired = t.remains
t.remains = {}
for _, name in ipairs(redis.call('ZRANGEBYSCORE', t.ENDED, '-inf', t.now_text, 'LIMIT', 0, most)) do
  temporaries.leave_remains(t, name, linger_ms) -- which makes it due again, in case this node dies
end
return {expired, t.remains}
