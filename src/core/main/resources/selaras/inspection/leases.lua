-- Finds the leases of messages, whether they are in a batch or not, and changes nothing.
-- Uses    queue/held, queue/clock, queue/signs

-- Returns a table: sequence -> its batch, of all messages that are leased in one.
local function all_batches()
  local stored, batches = redis.call('HGETALL', BATCHES), {}
  for i = 1, #stored, 2 do
    local lease_end, delivered, seqs = unpack_batch(stored[i + 1])
    local batch = {token = stored[i], lease_end = tonumber(lease_end), delivered = delivered}
    for seq in string.gmatch(seqs, '%d+') do
      batches[seq] = batch
    end
  end
  return batches
end

-- Returns the deliveries of a message as read_meta does, or nil if it has had none. If the message is leased, also
-- returns the end of its lease, which may have passed.
local function deliveries_of(seq, batches)
  local batch = batches[seq]
  if batch then
    return {deliveries = 1, token = batch.token, first = batch.delivered, last = batch.delivered}, batch.lease_end
  end
  local meta = read_meta(seq)
  return meta, meta and tonumber(redis.call('ZSCORE', LEASED, seq) or '')
end

-- Returns the mark of the program (queue/signs.lua) or else of the caller (RecentConsumers in Java) in a token, or ''.
local function holder_in(token)
  return program_of(token) or string.match(token, '^s?%x*(w%x%x%x%x%x%x%x%x)') or ''
end

-- Returns whether a transaction has acknowledged the message, and has not ended (queue/hold.lua).
local function is_in_transaction(meta)
  return string.find(meta.token, '%u') ~= nil
end
