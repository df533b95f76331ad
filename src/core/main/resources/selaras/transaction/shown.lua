-- Records that all messages of a transaction are in their queues.
-- Returns 1
local transactions = require 'transaction/transactions'

local t = transactions.open(KEYS)
local id = ARGV[1]

local state, entry = transactions.read_state(t, id)
if state then
  redis.call('HSET', t.ENTRIES, id, (string.gsub(entry, '^%l+', 'shown')))
end
return 1
