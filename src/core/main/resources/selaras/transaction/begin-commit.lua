-- Begins the commit of a transaction, or continues a commit that was interrupted. From then on the transaction cannot
-- be rolled back.
-- Returns {outcome} if the transaction has ended or its messages stay hidden, {'unknown'}, or {'committing' or 'shown',
--         the messages}
local transactions = require 'transaction/transactions'

local t = transactions.open(KEYS)
local id = ARGV[1]
local stay_hidden = ARGV[2] == '1' -- whether the messages stay hidden until the next call
local coordinator = ARGV[3] -- the kind of coordinator that calls

local ended = redis.call('GET', t.OUTCOME)
local state, entry = transactions.read_state(t, id)
local heuristic = transactions.heuristic_for(t, id, coordinator)
if heuristic then
  return {heuristic}
end
if ended then
  return {ended}
end
if not state then
  return {'unknown'}
end
if stay_hidden and (state == 'prepared' or state == 'decided') then
  if state == 'decided' and not string.find(entry, '"decidedAt":', 1, true) then
    entry = string.gsub(entry, '^(%l+ (%d+) {)', '%1"decidedAt":%2,')
  end
  redis.call('HSET', t.ENTRIES, id, (string.gsub(entry, '^%l+ %d+', 'decided ' .. t.now_text)))
  return {'committed ' .. string.match(entry, '"messages":(%d+)')}
end
if state == 'prepared' or state == 'decided' then
  transactions.keep_if_heuristic(t, id, entry, coordinator, 'committed')
  state = 'committing'
  redis.call('HSET', t.ENTRIES, id, (string.gsub(entry, '^%l+', state)))
end
return {state, redis.call('HGET', t.MESSAGES, id)}
