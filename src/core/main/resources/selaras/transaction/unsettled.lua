-- Lists the transactions that have ended, but whose receipts were not settled: the node that ended them has died, or
-- does not know receipts.
-- Returns their ids
local t = require('transaction/transactions').open(KEYS)
local ids = {}
for _, other in ipairs(redis.call('HKEYS', t.RECEIPTS)) do
  if redis.call('HEXISTS', t.ENTRIES, other) == 0 then
    ids[#ids + 1] = other
  end
end
return ids
