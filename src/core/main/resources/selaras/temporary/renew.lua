-- Renews leases, also those that are over and were not swept yet.
-- ARGV    after the lease, the names
-- Returns the names that have ended
local temporaries = require 'temporary/temporaries'

local t = temporaries.open(KEYS)
local lease_ms = ARGV[1]

local ended = {}
for i = 2, #ARGV do
  if redis.call('ZSCORE', t.LEASES, ARGV[i]) then
    redis.call('ZADD', t.LEASES, 'GT', t.now + lease_ms, ARGV[i])
  else
    ended[#ended + 1] = ARGV[i]
  end
end
return ended
