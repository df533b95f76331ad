-- Records that the receipts of a transaction are settled.
-- Uses    transaction/keys
-- Returns 1, or 0 if it was recorded before
local id = ARGV[1]

return redis.call('HDEL', RECEIPTS, id)
