-- Deletes a topic, and ends its subscriptions. Its keys go when these have got their last messages.
-- Uses    topic/positions
-- Returns 1 if the topic existed, else 0; then 1 if it still has keys, else 0
local existed = redis.call('HDEL', COUNTS, 'definition')
for _, it in ipairs(all_positions()) do
  end_subscription(it)
end
return {existed, trim(all_positions()) and 1 or 0}
