-- Lists the queues that retire.lua has taken out of the catalog.
-- Returns for each its name, and the ms since then
local RETIRED = KEYS[1] -- see retire.lua

local now = require('store/clock').now()
local all = redis.call('HGETALL', RETIRED)
for i = 2, #all, 2 do
  all[i] = math.max(0, now - string.match(all[i], '^%d+'))
end
return all
