-- Says whose text may leave Redis: that of a message which was never delivered. So a verb with a receipt, and the
-- burial of a message, always find the text.
local leases = require 'queue/leases'

-- Returns a function that takes a sequence.
-- hot  further messages that stay
return function(p, hot)
  local stays, batched = {}, nil
  for _, seq in ipairs(hot or {}) do
    stays[seq] = true
  end
  local has_meta = redis.call('EXISTS', p.META) == 1
  local first_fresh = tonumber(redis.call('LINDEX', p.FRESH, '0')) or math.huge

  return function(seq)
    if stays[seq] or has_meta and redis.call('HEXISTS', p.META, seq) == 1 then
      return false
    elseif tonumber(seq) >= first_fresh then -- a batch is taken from the beginning of FRESH
      return true
    end
    batched = batched or leases.all_batched(p)
    return not batched[seq]
  end
end
