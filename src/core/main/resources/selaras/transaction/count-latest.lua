-- Counts the receipts that are those of the latest deliveries of their messages.
-- Uses    queue/meta
-- ARGV    the sequence of each message, then <delivery>:<token>: from the receipt of each
local META = KEYS[1] -- see queue/prelude.lua

local receipts, latest = #ARGV / 2, 0
local metas = redis.call('HMGET', META, unpack(ARGV, 1, receipts))
for i = 1, receipts do
  if metas[i] and key_if_latest(metas[i], ARGV[receipts + i]) then
    latest = latest + 1
  end
end
return latest
