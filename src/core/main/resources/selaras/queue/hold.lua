-- Holds delivered messages for a transaction: their leases do not end, and their receipts are refused until
-- queue/end-hold. A repeated call has no effect. The mark is in META behind the token. It has a capital letter, so no
-- receipt of a client can contain it.
-- Returns 1, or 0 at the first receipt that is not that of the latest delivery
local leases = require 'queue/leases'
local states = require 'queue/states'

local p = require('queue/partition').open(KEYS)
local ENDED = KEYS[3] -- exists if the transaction has ended
local mark = ARGV[1] -- the mark of the transaction
local deadline = tonumber(ARGV[2]) -- the time in ms after which the end of the transaction may be forgotten
local RECEIPTS = 2 -- after so many arguments come the sequence, delivery and token of each message
local FOREVER = 36500 * 86400000

for i = RECEIPTS + 1, #ARGV, 3 do
  local seq, delivery, token = unpack(ARGV, i, i + 2)
  if not states.split_out_lease(p, seq, delivery, token .. mark) then
    local meta = states.split_out_lease(p, seq, delivery, token)
    if not meta or p.now > deadline or redis.call('EXISTS', ENDED) == 1 then
      return 0
    end
    meta.token = token .. mark
    states.extend(p, seq, p.now + FOREVER, meta)
    leases.notify_pusher(seq, token, FOREVER)
  end
end
return 1
