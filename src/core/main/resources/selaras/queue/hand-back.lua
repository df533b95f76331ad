-- Puts a message that reached no consumer back in its place. The delivery does not count.
local by_receipt = require 'queue/receipt'
local leases = require 'queue/leases'
local states = require 'queue/states'

return by_receipt(KEYS, ARGV, function(p, seq, meta)
  leases.notify_pusher(seq, meta.token, 0)
  states.undo_delivery(p, seq, meta)
end)
