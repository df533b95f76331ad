-- The common part of the scripts for transactions, whose keys are all in one hash slot.
local clock = require 'store/clock'

local transactions = {}

function transactions.open(keys)
  return {
    -- hash: id -> state, ms when it was prepared or decided, and the summary for lists as JSON, separated by spaces
    ENTRIES = keys[1],
    MESSAGES = keys[2], -- hash: id -> the messages as JSON
    OUTCOME = keys[3], -- with a time to live: 'rolled back', or 'committed' and the number of messages
    RECEIPTS = keys[4], -- hash: id -> the receipts as JSON, until they are settled after the end of the transaction
    HEURISTIC = keys[5], -- hash: id -> ms when it ended without its XA coordinator, and 'committed' or 'rolled back'
    now_text = select(2, clock.now())
  }
end

-- Returns the state of a transaction and its value in ENTRIES, or false if it has ended or is unknown.
-- The state is 'prepared'; then 'decided' if the messages are to be committed, but have to stay hidden for now; then
-- 'committing' while they are put into their queues; and 'shown' when all of them are there. Only then do the answers
-- that the queues remember for these messages get a limited time to live.
function transactions.read_state(t, id)
  local entry = redis.call('HGET', t.ENTRIES, id)
  return entry and string.match(entry, '^%l+'), entry
end

-- The most heuristic outcomes that are kept for coordinators that have not come back.
local HEURISTIC_MAX = 10000

-- Returns the heuristic outcome if there is one and the caller is an XA coordinator.
function transactions.heuristic_for(t, id, caller)
  local kept = caller == 'XA' and redis.call('HGET', t.HEURISTIC, id)
  return kept and 'heuristic ' .. string.match(kept, '^%d+ (.*)')
end

-- Keeps the outcome if the caller ends a prepared transaction in place of its XA coordinator.
function transactions.keep_if_heuristic(t, id, entry, caller, outcome)
  if entry and string.find(entry, '^prepared') and caller ~= 'XA' and string.find(entry, '"coordinator":"XA"', 1, true)
      and redis.call('HLEN', t.HEURISTIC) < HEURISTIC_MAX then
    redis.call('HSET', t.HEURISTIC, id, t.now_text .. ' ' .. outcome)
  end
end

return transactions
