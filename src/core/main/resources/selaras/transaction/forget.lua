-- Removes the heuristic outcome of a transaction.
-- Returns 1, or 0 if it has none
local t = require('transaction/transactions').open(KEYS)
local id = ARGV[1]

return redis.call('HDEL', t.HEURISTIC, id)
