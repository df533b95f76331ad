-- Ends what queue/hold did, when the transaction has ended: acknowledges the messages, or gives them back to the
-- holders of their receipts. Has no effect on messages that this transaction does not hold.
-- Returns how many messages were held
local leases = require 'queue/leases'
local states = require 'queue/states'

local p = require('queue/partition').open(KEYS)
local ENDED = KEYS[3] -- see queue/hold
local mark = ARGV[1] -- the mark of the transaction
local refuse_ms = ARGV[2] -- how long a late hold is refused
local lease_ms = ARGV[3] -- the lease that the messages get, or 0 to acknowledge them
local RECEIPTS = 3 -- after so many arguments come the sequence, delivery and token of each message

redis.call('SET', ENDED, 'ended', 'PX', refuse_ms)
local held = 0
for i = RECEIPTS + 1, #ARGV, 3 do
  local seq, delivery, token = unpack(ARGV, i, i + 2)
  local meta = states.split_out_lease(p, seq, delivery, token .. mark)
  if meta then
    held, meta.token = held + 1, token
    leases.notify_pusher(seq, token, lease_ms)
    if lease_ms == '0' then
      states.remove(p, {seq}, 'acknowledged')
    else
      states.extend(p, seq, p.now + lease_ms, meta)
    end
  end
end
return held
