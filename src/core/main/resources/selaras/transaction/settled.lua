-- Records that the receipts of a transaction are settled.
-- Returns 1, or 0 if it was recorded before
local t = require('transaction/transactions').open(KEYS)
local id = ARGV[1]

return redis.call('HDEL', t.RECEIPTS, id)
