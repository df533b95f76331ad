-- Renews leases, also those that are over and were not swept yet.
-- Uses    temporary/prelude
-- ARGV    after the lease, the names
-- Returns the names that have ended
local lease_ms = ARGV[1]

local ended = {}
for i = 2, #ARGV do
  if redis.call('ZSCORE', LEASES, ARGV[i]) then
    redis.call('ZADD', LEASES, 'GT', now + lease_ms, ARGV[i])
  else
    ended[#ended + 1] = ARGV[i]
  end
end
return ended
