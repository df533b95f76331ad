-- Sets the end of the lease of a delivered message, counted from now. The lease may also become shorter.
-- Uses    queue/receipt, queue/clock, queue/message, queue/report
-- Calls   pace/refile, pace/has-slot
-- ARGV    after those of receipt.lua: the lease, and the retention of the queue or 0 if it keeps all messages
return by_receipt(KEYS, ARGV, function(seq, token, _, lease_ms, retention_ms)
  local lease_end = now + lease_ms
  local had_ended = redis.call('ZSCORE', AGAIN, seq)
  if had_ended and exists(LANES) and not has_slot(KEYS, {seq}) then
    return 'not latest' -- another message of its key has taken the slot
  elseif had_ended then
    redis.call('ZREM', AGAIN, seq)
  end
  report(seq, token, lease_ms)
  redis.call('ZADD', LEASED, lease_end, seq)
  if had_ended and exists(LANES) then
    refile(KEYS, {seq})
  end
  -- Consumers of SQS delay a retry in this way. Only an extension across the end of the first retention counts as a
  -- delay, since they also rely on the retention to remove a message that fails every time.
  local packed = retention_ms ~= '0' and redis.call('HGET', BODY, seq)
  local kept_until = packed and select(2, unpack_message(packed)) + retention_ms
  if kept_until and now <= kept_until and kept_until < lease_end then
    redis.call('HSET', DUE, seq, lease_end)
  end
end)
