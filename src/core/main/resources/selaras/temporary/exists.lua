-- Returns 1 if a temporary exists, else 0
local LEASES = KEYS[1] -- see temporaries.lua
local name = ARGV[1]

return redis.call('ZSCORE', LEASES, name) and 1 or 0
