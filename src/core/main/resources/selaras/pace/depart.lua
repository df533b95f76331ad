-- Frees the names and the places in the lanes of messages that have left the queue or become dead letters.
-- Uses    pace/keys, pace/give-up-name
-- Calls   pace/refile
-- ARGV    the sequence of each message
if redis.call('EXISTS', NAMED) == 1 then
  for _, seq in ipairs(ARGV) do
    local field = redis.call('HGET', NAMED, seq)
    if field then
      give_up_name(seq, field)
    end
  end
end
-- A delivered message has a place only if the leases of its key are limited.
for _, seq in ipairs(ARGV) do
  if redis.call('HEXISTS', PLACES, seq) == 1 then
    return refile(KEYS, ARGV)
  end
end
