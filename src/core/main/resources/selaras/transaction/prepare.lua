-- Stores the messages of a transaction where consumers do not get them, and its receipts.
-- Uses    transaction/state, queue/start-life
-- Returns {'prepared', the time in ms, the receipts that the transaction has, or ''}, {'ended'}, {'too many'}, or
--         {'share'} if the principal has its maximum number of transactions
local id = ARGV[1]
local summary = ARGV[2] -- the summary for lists
local messages = ARGV[3]
local transactions_max = tonumber(ARGV[4]) -- the maximum number of transactions
local principal = ARGV[5] -- the principal, with which its ids begin
local share = tonumber(ARGV[6]) -- the maximum number of transactions of this principal
local receipts = ARGV[7] -- the receipts, or ''

if redis.call('EXISTS', OUTCOME) == 1 then
  return {'ended'}
end
local now = now_ms()
if read_state(id) then
  return {'prepared', now, redis.call('HGET', RECEIPTS, id) or ''}
end
if redis.call('HLEN', ENTRIES) >= transactions_max then
  return {'too many'}
end
if redis.call('HLEN', ENTRIES) >= share then
  local own = 0
  for _, other in ipairs(redis.call('HKEYS', ENTRIES)) do
    own = own + (string.match(other, '^([^\31]*)\31') == principal and 1 or 0)
  end
  if own >= share then
    return {'share'}
  end
end
-- A time to live counts from now. A quote within a text of JSON is escaped, so this finds only the extras.
if string.find(messages, '"trace":"!', 1, true) then
  messages = string.gsub(messages, '("trace":")(!%d,%+%d+)', function(name, terms)
    return name .. start_life(terms, now)
  end)
end
redis.call('HSET', MESSAGES, id, messages)
redis.call('HSET', ENTRIES, id, 'prepared ' .. now .. ' ' .. summary)
if receipts ~= '' then
  redis.call('HSET', RECEIPTS, id, receipts)
end
return {'prepared', now, receipts}
