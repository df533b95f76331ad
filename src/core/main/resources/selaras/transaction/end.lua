-- Ends a transaction, even if it does not exist.
-- Returns the outcome, which is the earlier one if the transaction had ended before, 'unknown' if it did not exist,
--         or 'committing' if a transaction was to be rolled back whose commit has begun; then the receipts that have to
--         be settled now, or ''
local transactions = require 'transaction/transactions'

local t = transactions.open(KEYS)
local id = ARGV[1]
local wanted = ARGV[2] -- the outcome
local outcome_ms = ARGV[3] -- how long the outcome is remembered
local coordinator = ARGV[4] -- the kind of coordinator that calls

local ended = redis.call('GET', t.OUTCOME)
local state, entry = transactions.read_state(t, id)
local heuristic = transactions.heuristic_for(t, id, coordinator)
if heuristic then
  return {heuristic, ''}
end
if ended then
  return {ended, redis.call('HGET', t.RECEIPTS, id) or ''}
end
if wanted == 'rolled back' and state and state ~= 'prepared' then
  return {'committing', ''}
end
transactions.keep_if_heuristic(t, id, entry, coordinator, 'rolled back')
redis.call('HDEL', t.ENTRIES, id)
redis.call('HDEL', t.MESSAGES, id)
redis.call('SET', t.OUTCOME, wanted, 'PX', outcome_ms)
local is_unknown = not state and wanted == 'rolled back'
return {is_unknown and 'unknown' or wanted, redis.call('HGET', t.RECEIPTS, id) or ''}
