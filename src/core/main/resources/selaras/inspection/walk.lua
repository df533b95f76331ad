-- Tries the next sequences in their order, and finds those of the messages that are in a state.
-- Uses    inspection/leases, inspection/fresh
-- Returns the last sequence that it has tried, or 0 if the partition has none after it; and those that it has found
local state = ARGV[1] -- 'in_flight', 'delayed' or 'waiting'
local after = tonumber(ARGV[2])
local most = tonumber(ARGV[3]) -- how many to find
local AT_ONCE = 1000

local youngest = tonumber(redis.call('HGET', COUNTS, 'sequence') or 0)
local last = math.min(after + AT_ONCE, youngest)
local batches = state ~= 'delayed' and all_batches()
local fresh = state == 'waiting' and last > after and fresh_between(after + 1, last)

local function score(sorted_set, seq)
  return tonumber(redis.call('ZSCORE', sorted_set, seq) or '')
end

local function is_in_state(seq)
  if state == 'delayed' then
    return (score(DELAYED, seq) or 0) >= now
  elseif state == 'in_flight' then
    return (batches[seq] and batches[seq].lease_end or score(LEASED, seq) or 0) >= now
  end
  return not (fresh[seq] or batches[seq]) and redis.call('HEXISTS', BODY, seq) == 1
    and not (score(AGAIN, seq) or score(LEASED, seq) or score(DELAYED, seq))
end

local found, tried = {}, after
while tried < last and #found < most do
  tried = tried + 1
  if is_in_state(string.format('%.0f', tried)) then
    found[#found + 1] = tried
  end
end
return {tried < youngest and tried or 0, found}
