-- Lists a page of the ready messages in the order of their delivery.
-- Returns the page (queue/listing), and its last score or '' if no message follows
-- The named arguments:
--   due_max         the maximum number of due messages to move
--   max_deliveries  the deliveries after which a message becomes a dead letter
--   after           the score after which the page begins, or -inf
--   max             the number of messages after which the page ends
local listing = require 'queue/listing'

local p = require('queue/partition').open(KEYS)
local request = require('store/arguments')(ARGV[1])

require('queue/retry').release_due(p, request.due_max, request.max_deliveries)

local after, wanted = request.after or '', request.max + listing.TIES
local fresh = listing.fresh_after(p, tonumber(after) or -math.huge, wanted)
local again = redis.call('ZRANGEBYSCORE', p.AGAIN, '(' .. after, '+inf', 'WITHSCORES', 'LIMIT', 0, wanted)

local f, a, sorted = 1, 1, {}
while #sorted < 2 * wanted and (fresh[f] or again[a]) do
  local last = #sorted
  if again[a] and (not fresh[f] or tonumber(again[a + 1]) < tonumber(fresh[f])) then
    sorted[last + 1], sorted[last + 2], a = again[a], again[a + 1], a + 2
  else
    sorted[last + 1], sorted[last + 2], f = fresh[f], fresh[f], f + 1
  end
end
local page, last_score = listing.page(p, sorted, request.max)
return {page, last_score or ''}
