-- Lists a page of the ready messages in the order of their delivery.
-- Uses    queue/listing
-- Returns the page, and its last score or '' if no message follows
local due_max = ARGV[1] -- the maximum number of due messages to move
local max_deliveries = ARGV[2] -- the deliveries after which a message becomes a dead letter
local after = ARGV[3] -- the score after which the page begins, or -inf; '' for no page
local most = tonumber(ARGV[4]) -- the number of messages after which the page ends

move_due(LEASED, due_max, max_deliveries)
move_due(DELAYED, due_max, max_deliveries)

local start = tonumber(after) or -math.huge

-- FRESH is sorted, so halving finds the beginning of the page.
local low, high = 0, start > 0 and redis.call('LLEN', FRESH) or 0
while low < high do
  local middle = math.floor((low + high) / 2)
  if tonumber(redis.call('LINDEX', FRESH, middle)) > start then
    high = middle
  else
    low = middle + 1
  end
end
local fresh = redis.call('LRANGE', FRESH, low, low + most + TIES - 1)
local again = redis.call('ZRANGEBYSCORE', AGAIN, '(' .. after, '+inf', 'WITHSCORES', 'LIMIT', 0, most + TIES)

local f, a, sorted = 1, 1, {}
while #sorted < 2 * (most + TIES) and (fresh[f] or again[a]) do
  local last = #sorted
  if again[a] and (not fresh[f] or tonumber(again[a + 1]) < tonumber(fresh[f])) then
    sorted[last + 1], sorted[last + 2], a = again[a], again[a + 1], a + 2
  else
    sorted[last + 1], sorted[last + 2], f = fresh[f], fresh[f], f + 1
  end
end
local page, last_score = page_of(sorted, most)
return {page, last_score or ''}
