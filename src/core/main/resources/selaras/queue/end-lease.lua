-- Ends the lease of a delivered message now. The receipt stays valid, as it does when the time of a lease is over.
-- ARGV    after those of queue/receipt: the deliveries after which a message becomes a dead letter
local by_receipt = require 'queue/receipt'
local leases = require 'queue/leases'
local retry = require 'queue/retry'

return by_receipt(KEYS, ARGV, function(p, seq, meta, max_deliveries)
  leases.notify_pusher(seq, meta.token, 0)
  retry.release_or_bury(p, seq, tonumber(max_deliveries), meta)
end)
