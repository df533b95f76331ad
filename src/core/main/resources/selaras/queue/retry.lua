-- Decides whether a message that comes back is delivered again or becomes a dead letter.
local leases = require 'queue/leases'
local states = require 'queue/states'

local retry = {}

-- Returns how many of the deliveries of a message count.
function retry.failures(p, seq, meta)
  return meta.deliveries - (redis.call('HGET', p.EXCUSED, seq) or 0)
end

function retry.is_exhausted(p, seq, meta, max_deliveries)
  return meta and meta.deliveries >= max_deliveries and retry.failures(p, seq, meta) >= max_deliveries
end

-- Ends the lease or the delay of a message.
-- meta  its entry in META, if the caller has read it
function retry.release_or_bury(p, seq, max_deliveries, meta)
  meta = meta or leases.meta(p, seq)
  if retry.is_exhausted(p, seq, meta, max_deliveries) then
    states.bury(p, seq, meta, 'max_deliveries')
  else
    states.release(p, seq)
  end
end

-- Ends at most so many leases whose time is over, and as many delays. A lease lasts its full length, so it has ended
-- only when the clock is past its end. Returns how many it has ended.
-- counts  see states.split_ended_batches
function retry.release_due(p, at_most, max_deliveries, counts)
  states.split_ended_batches(p, counts)
  local before, count = '(' .. p.now_text, 0
  local function release_all(due)
    for _, seq in ipairs(due) do
      retry.release_or_bury(p, seq, max_deliveries)
    end
    count = count + #due
  end
  release_all(redis.call('ZRANGEBYSCORE', p.LEASED, '-inf', before, 'LIMIT', '0', at_most))
  release_all(redis.call('ZRANGEBYSCORE', p.DELAYED, '-inf', before, 'LIMIT', '0', at_most))
  return count
end

return retry
