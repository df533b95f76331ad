-- Ends temporaries that have a lease.
-- Uses    temporary/ending
-- ARGV    after that of ending.lua, the names
-- Returns the remains (ending.lua), and the names that have ended, now or before
local ended = {}
for i = 2, #ARGV do
  if redis.call('ZSCORE', LEASES, ARGV[i]) ~= 'inf' then
    finish(ARGV[i])
    ended[#ended + 1] = ARGV[i]
  end
end
return {remains, ended}
