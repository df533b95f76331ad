-- Ends temporaries that have a lease.
-- ARGV    after the first, the names
-- Returns the remains (temporaries.lua), and the names that have ended, now or before
local temporaries = require 'temporary/temporaries'

local t = temporaries.open(KEYS)
local linger_ms = ARGV[1] -- see temporaries.lua

local ended = {}
for i = 2, #ARGV do
  if redis.call('ZSCORE', t.LEASES, ARGV[i]) ~= 'inf' then
    temporaries.finish(t, ARGV[i], linger_ms)
    ended[#ended + 1] = ARGV[i]
  end
end
return {t.remains, ended}
