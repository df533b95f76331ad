-- Takes a message from its consumer, whose receipt becomes invalid. The message is then deleted, or it returns to its
-- place without the delivery counting. Returning a delayed message ends its delay.
-- Uses    inspection/leases, queue/put-back, queue/report, pace/cancelling
-- Returns 'done', 'in transaction', or 'not held' if there is no such message or nothing holds it
local deletes = ARGV[1] == '1'
local seq, random = ARGV[2], ARGV[3] -- the parts of its id
local answer_ms = ARGV[4] -- how long the answer is remembered

local function intervene()
  local packed = redis.call('HGET', BODY, seq)
  if not packed or unpack_message(packed) ~= random then
    return 'not held'
  end
  local meta, lease_end = deliveries_of(seq, all_batches())
  if not lease_end then
    if deletes or redis.call('ZREM', DELAYED, seq) == 0 then
      return 'not held'
    end
    redis.call('HSET', DUE, seq, NOW)
    make_ready(seq)
    return 'done'
  elseif is_in_transaction(meta) then
    return 'in transaction'
  end
  meta = held(seq, meta.deliveries, meta.token) -- which splits its batch
  report(seq, meta.token, 0)
  if deletes then
    take_out(seq)
    cancel_message(seq, packed)
  else
    hand_back(seq, meta)
  end
  return 'done'
end

local outcome = redis.call('GET', ANSWER)
if not outcome then
  outcome = intervene()
  redis.call('SET', ANSWER, outcome, 'PX', answer_ms)
end
return outcome
