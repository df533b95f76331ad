-- Stores the messages of a transaction where consumers do not get them, and its receipts.
-- Returns {'prepared', the time in ms, the receipts that the transaction has, or ''}, {'ended'}, {'too many'}, or
--         {'share'} if the principal has its maximum number of transactions
local transactions = require 'transaction/transactions'

local t = transactions.open(KEYS)
local id = ARGV[1]
local summary = ARGV[2] -- the summary for lists
local messages = ARGV[3]
local transactions_max = tonumber(ARGV[4]) -- the maximum number of transactions
local principal = ARGV[5] -- the principal, with which its ids begin
local share = tonumber(ARGV[6]) -- the maximum number of transactions of this principal
local receipts = ARGV[7] -- the receipts, or ''

if redis.call('EXISTS', t.OUTCOME) == 1 then
  return {'ended'}
end
local now = t.now_text
if transactions.read_state(t, id) then
  return {'prepared', now, redis.call('HGET', t.RECEIPTS, id) or ''}
end
if redis.call('HLEN', t.ENTRIES) >= transactions_max then
  return {'too many'}
end
if redis.call('HLEN', t.ENTRIES) >= share then
  local own = 0
  for _, other in ipairs(redis.call('HKEYS', t.ENTRIES)) do
    own = own + (string.match(other, '^([^\31]*)\31') == principal and 1 or 0)
  end
  if own >= share then
    return {'share'}
  end
end
-- A time to live counts from now. A quote within a text of JSON is escaped, so this finds only the extras.
if string.find(messages, '"trace":"!', 1, true) then
  messages = string.gsub(messages, '("trace":")(!%d,%+%d+)', function(name, terms)
    return name .. require('queue/message').with_expiry(terms, now)
  end)
end
redis.call('HSET', t.MESSAGES, id, messages)
redis.call('HSET', t.ENTRIES, id, 'prepared ' .. now .. ' ' .. summary)
if receipts ~= '' then
  redis.call('HSET', t.RECEIPTS, id, receipts)
end
return {'prepared', now, receipts}
