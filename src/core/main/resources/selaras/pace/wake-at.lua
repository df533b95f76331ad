-- Tells the waiting consumers on all nodes when to ask again, so that they need not ask in a loop until then.
-- Uses    queue/prelude, queue/clock
local function wake_at(time)
  redis.call('PUBLISH', 'selaras:q:ready:' .. string.match(FRESH, '{(.+)/'), string.format('%.0f', time - now))
end
