-- Finds the leases of messages, whether they are in a batch or not, and changes nothing.
-- Uses    queue/held, queue/clock

-- Returns a list of all batches.
local function all_batches()
  local stored, batches = redis.call('HGETALL', BATCHES), {}
  for i = 1, #stored, 2 do
    local lease_end, delivered, seqs = unpack_batch(stored[i + 1])
    batches[#batches + 1] = {token = stored[i], lease_end = tonumber(lease_end), delivered = delivered, seqs = seqs}
  end
  return batches
end

-- Returns the deliveries of a message as read_meta does, or nil if it has had none. If the message is leased, also
-- returns the end of its lease, which may have passed.
local function deliveries_of(seq, batches)
  local meta = read_meta(seq)
  if meta then
    return meta, tonumber(redis.call('ZSCORE', LEASED, seq) or '')
  end
  for _, batch in ipairs(batches) do
    if string.find(batch.seqs, ' ' .. seq .. ' ', 1, true) then
      return {deliveries = 1, token = batch.token, first = batch.delivered, last = batch.delivered}, batch.lease_end
    end
  end
  return nil
end

-- Returns whether a transaction has acknowledged the message, and has not ended (queue/hold.lua).
local function is_in_transaction(meta)
  return string.find(meta.token, '%u') ~= nil
end
