-- Gives new messages their names. The message that had the name is cancelled, unless it is leased.
-- Uses    pace/cancelling, pace/give-up-name
-- ARGV    for each message its sequence and its name
for i = 1, #ARGV, 2 do
  local seq, field = ARGV[i], '=' .. ARGV[i + 1]
  local earlier = redis.call('HGET', NAMED, field)
  if earlier then
    give_up_name(earlier, field)
    local packed = not redis.call('ZSCORE', LEASED, earlier) and redis.call('HGET', BODY, earlier)
    if packed then
      cancel_message(earlier, packed)
    end
  end
  redis.call('HSET', NAMED, field, seq, seq, field)
end
