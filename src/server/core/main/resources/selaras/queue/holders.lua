-- Counts the leases of a partition by named consumer. Of very many single leases, it counts those that end last.
-- Returns for each consumer: its mark (ConsumerName in Java), and the number of its leases
local leases = require 'queue/leases'

local p = require('queue/partition').open(args)
local LOOKED_AT, MARK_LENGTH = 5000, 15

local counts, out = {}, {}
local function count(token)
  if leases.program_of(token) then
    local mark = string.sub(token, 1, MARK_LENGTH)
    counts[mark] = (counts[mark] or 0) + 1
  end
end

for _, batch in pairs(leases.all_batched(p)) do
  if batch.ends >= p.now then
    count(batch.token)
  end
end
for _, seq in ipairs(redis.call('ZREVRANGEBYSCORE', p.LEASED, '+inf', p.now_text, 'LIMIT', 0, LOOKED_AT)) do
  count(leases.token_in(redis.call('HGET', p.META, seq)))
end
for mark, held in pairs(counts) do
  out[#out + 1], out[#out + 2] = mark, held
end
return out
