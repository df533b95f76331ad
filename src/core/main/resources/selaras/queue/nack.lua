-- Returns a delivered message to the queue, at once or after a delay, or turns it into a dead letter.
-- Uses    queue/receipt, queue/put-back, queue/report
-- ARGV    after those of receipt.lua: the delays; the deliveries after which a message becomes a dead letter; 'failed',
--         'excused' if this delivery does not count, or 'rejected' for a dead letter; and the error or ''

-- Returns the delay after so many failed deliveries.
-- delays   <retries without a delay> <first delay in ms> <factor> <longest delay in ms> <stretch in thousandths>
local function delay_after(failures, delays)
  local immediate, first, factor, longest, stretch = string.match(delays, '^(%d+) (%d+) (%d+) (%d+) (%d+)$')
  local delayed = math.min(failures - immediate, 64) -- no greater power is needed, and this one is finite
  return delayed < 1 and 0 or math.floor(math.min(first * factor ^ (delayed - 1), tonumber(longest)) * stretch / 1000)
end

return by_receipt(KEYS, ARGV, function(seq, token, meta, delays, max_deliveries, outcome, why)
  take_out(seq)
  report(seq, token, 0)
  meta.token = ''
  write_meta(seq, meta)
  if why ~= '' or outcome == 'excused' then
    redis.call('HSET', ERRORS, seq, why)
  end
  if outcome == 'rejected' then
    make_dead(seq, meta, 'rejected')
  elseif outcome == 'excused' then
    redis.call('HINCRBY', EXCUSED, seq, 1)
    make_ready(seq)
  else
    local failures = counted(seq, meta.deliveries)
    local delay_ms = delay_after(failures, delays)
    if delay_ms > 0 and failures < tonumber(max_deliveries) then
      make_ready_at(seq, now + delay_ms)
    else
      put_back(seq, max_deliveries)
    end
  end
end)
