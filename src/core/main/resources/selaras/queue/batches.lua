-- Leases new messages as a batch, with one record for all of them. Most are then acknowledged in their order, and never
-- need an entry of their own. Whatever else happens to one of them, such as an extension or the end of its lease,
-- first splits its batch into the entries in LEASED and META that its messages would have had.
--
-- BATCHES is a hash: token -> <ms when the lease ends> <ms of the delivery>: and then, with a space before and after
-- each, the sequences that are not acknowledged. Such a message is at its first delivery, has no terms and is in no
-- chain. In COUNTS, batched is their number, and batch_end is not after the end of any of their leases.
-- Uses    queue/prelude, queue/meta

-- Returns the end of the lease, the time of the delivery and the sequences.
local function unpack_batch(batch)
  return string.match(batch, '^(%d+) (%d+):(.*)$')
end

local function split(token, batch)
  local lease_end, delivered, seqs = unpack_batch(batch)
  local meta, metas, leases = pack_meta('1', token, delivered, delivered, ''), {}, {}
  for seq in string.gmatch(seqs, '%d+') do
    local last = #metas
    metas[last + 1], metas[last + 2], leases[last + 1], leases[last + 2] = seq, meta, lease_end, seq
  end
  call_with_all('HSET', META, metas)
  call_with_all('ZADD', LEASED, leases)
  redis.call('HDEL', BATCHES, token)
  redis.call('HINCRBY', COUNTS, 'batched', -#metas / 2)
  noted.has_split = true
end

-- Splits the batch with this token. Returns false if there is none.
local function split_batch(token)
  local batch = redis.call('HGET', BATCHES, token)
  if batch then
    split(token, batch)
  end
  return batch ~= false
end

-- Splits the batches whose leases end before a time.
local function split_batches(time)
  local all, earliest = redis.call('HGETALL', BATCHES), nil
  for i = 1, #all, 2 do
    local lease_end = unpack_batch(all[i + 1])
    if tonumber(lease_end) < time then
      split(all[i], all[i + 1])
    elseif not earliest or tonumber(lease_end) < tonumber(earliest) then
      earliest = lease_end
    end
  end
  if earliest then
    redis.call('HSET', COUNTS, 'batch_end', earliest)
  end
end

-- Returns the number of messages in batches, after it has split those whose leases have ended; and batch_end.
-- counts  the fields batched and batch_end, if the caller has read them
local function count_batched(time, counts)
  counts = counts or redis.call('HMGET', COUNTS, 'batched', 'batch_end')
  local batched, batch_end = tonumber(counts[1] or 0), tonumber(counts[2] or 0)
  if batched > 0 and batch_end < time then
    split_batches(time)
    return tonumber(redis.call('HGET', COUNTS, 'batched')), tonumber(redis.call('HGET', COUNTS, 'batch_end'))
  end
  return batched, batched > 0 and batch_end or math.huge
end

-- Returns a batch without some sequences, or '' if no others are left. Returns nil if the token has no batch; if the
-- sequences do not follow each other in it, it is split first.
-- batch  the value in BATCHES, or false
-- seqs   with spaces between them
local function batch_without(token, batch, seqs)
  local from, to = string.find(batch or '', ' ' .. seqs .. ' ', 1, true)
  if not from then
    return batch and split(token, batch) or nil
  end
  local is_all = to == #batch and string.sub(batch, from - 1, from - 1) == ':'
  return is_all and '' or string.sub(batch, 1, from - 1) .. string.sub(batch, to)
end
