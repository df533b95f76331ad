-- Counts the receipts that are those of the latest deliveries of their messages.
-- Uses    queue/batches
local receipts = ARGV[1] -- as the function runs in queue/meta.lua reads them

local latest = 0
for receipt, token, seqs in runs(receipts) do
  local is_in_batch = is_first_delivery(receipt) and batch_without(token, redis.call('HGET', BATCHES, token), seqs)
  for seq in string.gmatch(seqs, '%d+') do
    if is_in_batch or key_if_latest(redis.call('HGET', META, seq) or '', receipt) then
      latest = latest + 1
    end
  end
end
return latest
