-- The common part of the scripts for transactions.
-- Uses    transaction/keys

-- Returns the state of a transaction and its value in ENTRIES, or false if it has ended or is unknown.
-- The state is 'prepared'; then 'decided' if the messages are to be committed, but have to stay hidden for now; then
-- 'committing' while they are put into their queues; and 'shown' when all of them are there. Only then do the answers
-- that the queues remember for these messages get a limited time to live.
local function read_state(id)
  local entry = redis.call('HGET', ENTRIES, id)
  return entry and string.match(entry, '^%l+'), entry
end

-- The most heuristic outcomes that are kept for coordinators that have not come back.
local HEURISTIC_MAX = 10000

local function now_ms()
  local time = redis.call('TIME')
  return time[1] .. string.sub('00000' .. time[2], -6, -4)
end

-- Returns the heuristic outcome if there is one and the caller is an XA coordinator.
local function heuristic_for(id, caller)
  local kept = caller == 'XA' and redis.call('HGET', HEURISTIC, id)
  return kept and 'heuristic ' .. string.match(kept, '^%d+ (.*)')
end

-- Keeps the outcome if the caller ends a prepared transaction in place of its XA coordinator.
local function keep_if_heuristic(id, entry, caller, outcome)
  if entry and string.find(entry, '^prepared') and caller ~= 'XA' and string.find(entry, '"coordinator":"XA"', 1, true)
      and redis.call('HLEN', HEURISTIC) < HEURISTIC_MAX then
    redis.call('HSET', HEURISTIC, id, now_ms() .. ' ' .. outcome)
  end
end
