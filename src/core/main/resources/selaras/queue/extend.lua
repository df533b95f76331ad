-- Sets the end of the lease of a delivered message, counted from now. The lease may also become shorter.
-- ARGV    after those of queue/receipt: the lease, and the retention of the queue or 0 if it keeps all messages
local by_receipt = require 'queue/receipt'
local leases = require 'queue/leases'
local message = require 'queue/message'
local partition = require 'queue/partition'
local states = require 'queue/states'
local texts = require 'queue/texts'

return by_receipt(KEYS, ARGV, function(p, seq, meta, lease_ms, retention_ms)
  local lease_end = p.now + lease_ms
  local had_ended = redis.call('ZSCORE', p.AGAIN, seq)
  if had_ended and partition.has(p, 'LANES') and require('pace/lanes').free_at(p, meta.key) == math.huge then
    return 'not latest' -- another message of its key has taken the slot
  end
  leases.notify_pusher(seq, meta.token, lease_ms)
  states.extend(p, seq, lease_end)
  -- Consumers of SQS delay a retry in this way. Only an extension across the end of the first retention counts as a
  -- delay, since they also rely on the retention to remove a message that fails every time.
  local packed = retention_ms ~= '0' and texts.get(p, seq)
  local kept_until = packed and select(2, message.unpack(packed)) + retention_ms
  if kept_until and p.now <= kept_until and kept_until < lease_end then
    states.postpone_retention(p, seq, lease_end)
  end
end)
