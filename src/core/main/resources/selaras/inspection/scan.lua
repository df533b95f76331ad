-- Reads one part of the messages that are in a state, in no order. A message that keeps its state meanwhile is in at
-- least one part.
-- Uses    inspection/leases
-- Returns the cursor of the next part, or '0' after the last one; and a list with the sequence of each message and the
--         mark of its holder, or ''
local state = ARGV[1] -- 'in_flight', 'delayed' or 'waiting'
local cursor = ARGV[2] -- '0' at first
local AT_ONCE = 1000

local found = {}
local function add(seq, token)
  found[#found + 1] = seq
  found[#found + 1] = holder_in(token)
end

if state == 'waiting' then
  local part = redis.call('HSCAN', NEXT, cursor, 'COUNT', AT_ONCE)
  for i = 2, #part[2], 2 do
    local seq = string.match(part[2][i], '^%d+')
    if not (exists(FOLLOWS) and redis.call('ZSCORE', LEASED, seq)) then
      add(seq, '')
    end
  end
  return {part[1], found}
end

for seq, batch in pairs(state == 'in_flight' and cursor == '0' and all_batches() or {}) do
  if batch.lease_end >= now then
    add(seq, batch.token)
  end
end
local part = redis.call('ZSCAN', state == 'delayed' and DELAYED or LEASED, cursor, 'COUNT', AT_ONCE)
for i = 1, #part[2], 2 do
  if tonumber(part[2][i + 1]) >= now then
    local meta = state == 'in_flight' and redis.call('HGET', META, part[2][i])
    add(part[2][i], meta and select(2, unpack_meta(meta)) or '')
  end
end
return {part[1], found}
