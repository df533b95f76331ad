-- Ends temporaries whose leases are over. If no node has swept for a while, the cluster was down and nobody could
-- renew. The owners then get as much time again for it.
-- Uses    temporary/ending
-- Returns two lists of remains (ending.lua): of what has ended now, and of what is due for its second removal
local linger_ms = ARGV[1] -- see ending.lua
local most = ARGV[2] -- the maximum number of names for each list
local outage_ms = tonumber(ARGV[3]) -- the time without a sweep that counts as an outage
local GRACE_MAX_MS = 30000

local latest, resumes = unpack(redis.call('HMGET', SWEEPS, 'latest', 'resumes'))
if latest and now - latest > outage_ms then
  resumes = string.format('%.0f', now + math.min(now - latest, GRACE_MAX_MS))
  redis.call('HSET', SWEEPS, 'resumes', resumes)
end
if now >= tonumber(resumes or 0) then
  for _, name in ipairs(redis.call('ZRANGEBYSCORE', LEASES, '-inf', NOW, 'LIMIT', 0, most)) do
    finish(name, linger_ms)
  end
end
if redis.call('EXISTS', LEASES) == 1 then
  redis.call('HSET', SWEEPS, 'latest', NOW)
else
  redis.call('DEL', SWEEPS)
end

local expired = remains
remains = {}
for _, name in ipairs(redis.call('ZRANGEBYSCORE', ENDED, '-inf', NOW, 'LIMIT', 0, most)) do
  leave_remains(name, linger_ms) -- which makes it due again, in case this node dies
end
return {expired, remains}
