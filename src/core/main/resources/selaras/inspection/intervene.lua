-- Takes a message from its consumer, whose receipt becomes invalid. The message is then deleted, or it returns to its
-- place without the delivery counting. Returning a delayed message ends its delay.
-- Returns 'done', 'in transaction', or 'not held' if there is no such message or nothing holds it
local leases = require 'queue/leases'
local states = require 'queue/states'

local p = require('queue/partition').open(KEYS)
local ANSWER = KEYS[3]
local deletes = ARGV[1] == '1'
local seq, random = ARGV[2], ARGV[3] -- the parts of its id
local answer_ms = ARGV[4] -- how long the answer is remembered

return require('store/answers').once(ANSWER, answer_ms, function()
  if not require('queue/texts').find(p, seq, random) then
    return 'not held'
  end
  local meta, lease_end = leases.find(p, seq, leases.all_batched(p))
  if not lease_end then
    if deletes or not redis.call('ZSCORE', p.DELAYED, seq) then
      return 'not held'
    end
    states.release(p, seq)
    return 'done'
  elseif leases.is_in_transaction(meta) then
    return 'in transaction'
  end
  meta = states.split_out_lease(p, seq, meta.deliveries, meta.token)
  leases.notify_pusher(seq, meta.token, 0)
  if deletes then
    states.remove(p, {seq}, 'cancelled')
  else
    states.undo_delivery(p, seq, meta)
  end
  return 'done'
end)
