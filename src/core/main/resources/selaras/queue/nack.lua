-- Returns a delivered message to the queue, at once or after a delay, or turns it into a dead letter.
-- ARGV    after those of queue/receipt: the delays; the deliveries after which a message becomes a dead letter;
--         'failed', 'excused' if this delivery does not count, or 'rejected' for a dead letter; and the error or ''
local by_receipt = require 'queue/receipt'
local leases = require 'queue/leases'
local retry = require 'queue/retry'
local states = require 'queue/states'
local texts = require 'queue/texts'

-- Returns the delay after so many failed deliveries.
-- delays   <retries without a delay> <first delay in ms> <factor> <longest delay in ms> <stretch in thousandths>
local function delay_after(failures, delays)
  local immediate, first, factor, longest, stretch = string.match(delays, '^(%d+) (%d+) (%d+) (%d+) (%d+)$')
  local delayed = math.min(failures - immediate, 64) -- no greater power is needed, and this one is finite
  return delayed < 1 and 0 or math.floor(math.min(first * factor ^ (delayed - 1), tonumber(longest)) * stretch / 1000)
end

return by_receipt(KEYS, ARGV, function(p, seq, meta, delays, max_deliveries, outcome, why)
  leases.notify_pusher(seq, meta.token, 0)
  states.revoke_receipt(p, seq, meta, outcome == 'excused')
  if why ~= '' or outcome == 'excused' then
    texts.put_error(p, seq, why)
  end
  local failures = outcome == 'failed' and retry.failures(p, seq, meta)
  local delay_ms = failures and delay_after(failures, delays) or 0
  if outcome == 'rejected' then
    states.bury(p, seq, meta, 'rejected')
  elseif failures and failures >= tonumber(max_deliveries) then
    states.bury(p, seq, meta, 'max_deliveries')
  elseif delay_ms > 0 then
    states.delay(p, seq, p.now + delay_ms)
  else
    states.release(p, seq)
  end
end)
