-- Reads one part of the messages that are in a state, in no order. A message that keeps its state meanwhile is in at
-- least one part.
-- Uses    inspection/leases, queue/signs
-- Returns the cursor of the next part, or '0' after the last one; and a list with the sequence of each message and the
--         mark of the program that holds it, or ''
local state = ARGV[1] -- 'in_flight', 'delayed' or 'waiting'
local cursor = ARGV[2] -- '0' at first
local AT_ONCE = 1000

local found = {}
local function add(seq, token)
  found[#found + 1] = seq
  found[#found + 1] = program_of(token) or ''
end

if state == 'waiting' then
  local part = redis.call('HSCAN', NEXT, cursor, 'COUNT', AT_ONCE)
  for i = 2, #part[2], 2 do
    add(string.match(part[2][i], '^%d+'), '')
  end
  return {part[1], found}
end

for _, batch in ipairs(state == 'in_flight' and cursor == '0' and all_batches() or {}) do
  for seq in string.gmatch(batch.lease_end >= now and batch.seqs or '', '%d+') do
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
