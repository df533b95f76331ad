-- Lists the transactions that have not ended, or the heuristic outcomes.
-- Returns the time in ms, then the id and the entry of each transaction
local hash = KEYS[1] -- ENTRIES or HEURISTIC of transactions.lua

local _, now = require('store/clock').now()
local all = redis.call('HGETALL', hash)
table.insert(all, 1, now)
return all
