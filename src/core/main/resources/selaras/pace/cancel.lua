-- Cancels a message that is ready, delayed, or waits behind another one with its key.
-- Uses    pace/cancelling
-- Returns 'cancelled', 'in flight' or 'not found'; or a cursor, with which the caller has to call again
local name = ARGV[1] -- the name of the message as it is in the extras, or ''
local seq, random = ARGV[2], ARGV[3] -- the parts of its id, if no name is given
local cursor = ARGV[4] -- '' at first
local answer_ms = ARGV[5] -- how long the answer is remembered

local function is_leased()
  for _, batch in ipairs(name == '' and redis.call('HVALS', BATCHES) or {}) do
    if string.find(batch, ' ' .. seq .. ' ', string.find(batch, ':', 1, true), true) then
      return true
    end
  end
  return redis.call('ZSCORE', LEASED, seq)
end

-- FRESH is sorted, so the search begins at the nearer end.
local function leaves_fresh()
  local first, last = redis.call('LINDEX', FRESH, 0), redis.call('LINDEX', FRESH, -1)
  local behind, ahead = first and seq - first, first and last - seq
  return first and behind >= 0 and ahead >= 0 and redis.call('LREM', FRESH, behind < ahead and 1 or -1, seq) == 1
end

-- Looks in one page of NEXT for the message before this one in its chain. Returns nil if it is found, else a cursor.
local function find_leader()
  local PAGE = 2000
  local page, start = redis.call('HSCAN', NEXT, cursor == '' and '0' or cursor, 'COUNT', PAGE), seq .. ':'
  for i = 1, #page[2], 2 do
    if string.sub(page[2][i + 1], 1, #start) == start then
      redis.call('ZADD', FOLLOWS, page[2][i], seq)
      noted[FOLLOWS] = true
      return nil
    end
  end
  return page[1]
end

local function is_in(sorted_set)
  return redis.call('ZSCORE', sorted_set, seq)
end

local known = redis.call('GET', ANSWER)
if known then
  return known
end
seq = name == '' and seq or redis.call('HGET', NAMED, '=' .. name)
local packed, outcome = seq and redis.call('HGET', BODY, seq), 'cancelled'
if not packed or name == '' and unpack_message(packed) ~= random then
  outcome = 'not found'
elseif is_leased() then
  outcome = 'in flight'
else
  local is_found = is_in(AGAIN) or is_in(DELAYED) or is_in(FOLLOWS) or cursor == '' and leaves_fresh()
  local next_cursor = not is_found and redis.call('EXISTS', NEXT) == 1 and find_leader()
  if next_cursor then
    return next_cursor
  end
  cancel_message(seq, packed)
end
redis.call('SET', ANSWER, outcome, 'PX', answer_ms)
return outcome
