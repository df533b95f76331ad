-- Removes all data of a partition except the remembered answers, which expire soon. Remembered deduplication ids no
-- longer count.
-- Returns 1, or 0 if it is too late
local p = require('queue/partition').open(KEYS)
local deadline = tonumber(ARGV[1]) -- the time in ms after which the name may belong to another queue
local dedup_ms = ARGV[2] -- the longest time for which a deduplication id is remembered

if p.now > deadline then
  return 0
end
require('queue/states').destroy(p, dedup_ms)
return 1
