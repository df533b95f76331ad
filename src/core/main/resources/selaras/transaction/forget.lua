-- Removes the heuristic outcome of a transaction.
-- Uses    transaction/keys
-- Returns 1, or 0 if it has none
local id = ARGV[1]

return redis.call('HDEL', HEURISTIC, id)
