-- Begins the commit of a transaction, or continues a commit that was interrupted. From then on the transaction cannot
-- be rolled back.
-- Uses    transaction/state
-- Returns {outcome} if the transaction has ended or its messages stay hidden, {'unknown'}, or {'committing' or 'shown',
--         the messages}
local id = ARGV[1]
local stay_hidden = ARGV[2] == '1' -- whether the messages stay hidden until the next call
local coordinator = ARGV[3] -- the kind of coordinator that calls

local ended = redis.call('GET', OUTCOME)
local state, entry = read_state(id)
local heuristic = heuristic_for(id, coordinator)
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
  redis.call('HSET', ENTRIES, id, (string.gsub(entry, '^%l+ %d+', 'decided ' .. now_ms())))
  return {'committed ' .. string.match(entry, '"messages":(%d+)')}
end
if state == 'prepared' or state == 'decided' then
  keep_if_heuristic(id, entry, coordinator, 'committed')
  state = 'committing'
  redis.call('HSET', ENTRIES, id, (string.gsub(entry, '^%l+', state)))
end
return {state, redis.call('HGET', MESSAGES, id)}
