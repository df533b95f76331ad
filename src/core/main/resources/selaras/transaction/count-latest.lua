-- Counts the receipts that are those of the latest deliveries of their messages.
local p = require('queue/partition').open(KEYS)
local receipts = ARGV[1] -- as leases.runs reads them

return require('queue/leases').count_latest(p, receipts)
