-- Lists the messages that consumers will probably get next. A wrong guess costs only time.
-- Returns their sequences between spaces, some perhaps twice; or those that are out, as pages.locate returns them
-- The arguments:
--   count            how many messages to take from each of the orders below
--   paged_bytes_max  if only those that are out are wanted: the size after which their list ends
local integer = require 'store/integer'

local p = require('queue/partition').open(args)
local SOON_MS = 5000

local seqs, count = {}, args.count
local function add(some)
  for _, seq in ipairs(some) do
    seqs[#seqs + 1] = seq
  end
  return some[1]
end

-- These may each have another page, whose index need not be loaded for a text that is in Redis.
local function add_scattered(some)
  for _, seq in ipairs(some) do
    seqs[#seqs + 1] = not (args.paged_bytes_max and require('queue/texts').is_resident(p, seq)) and seq or nil
  end
  return some[1]
end

local first_sorted = add_scattered(redis.call('ZRANGE', p.AGAIN, '0', integer(count - 1)))
local first_fresh = add(require('queue/fresh').oldest(p, 0, count))
add_scattered(redis.call('ZRANGEBYSCORE', p.DELAYED, '-inf', integer(p.now + SOON_MS), 'LIMIT', '0', integer(count)))

-- The messages that wait in chains follow their leaders in about the order of their sequences.
local leader = redis.call('EXISTS', p.NEXT) == 1
  and (first_sorted or first_fresh or redis.call('ZRANGE', p.LEASED, '-1', '-1')[1])
for place = 1, leader and count or 0 do
  seqs[#seqs + 1] = integer(leader + place)
end

if args.paged_bytes_max then
  return require('pages/pages').locate(p, seqs, args.paged_bytes_max)
end
return table.concat(seqs, ' ')
