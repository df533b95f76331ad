-- Ends temporaries that have a lease.
-- Uses    temporary/ending
-- ARGV    after the first, the names
-- Returns the remains (ending.lua), and the names that have ended, now or before
local linger_ms = ARGV[1] -- see ending.lua

local ended = {}
for i = 2, #ARGV do
  if redis.call('ZSCORE', LEASES, ARGV[i]) ~= 'inf' then
    finish(ARGV[i], linger_ms)
    ended[#ended + 1] = ARGV[i]
  end
end
return {remains, ended}
