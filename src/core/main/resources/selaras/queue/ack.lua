-- Acknowledges delivered messages of several calls (prelude.lua), which are then removed.
-- Uses    queue/batches, queue/report, queue/discard, store/answers
-- Calls   queue/next-of-keys
-- KEYS    of each call: the key of the remembered answer
-- ARGV    of each call: how long its answer is remembered, in ms; its receipts, as runs in meta.lua reads them
-- Returns for each call a text with commas between the results: for each message 'done', or 'not latest' if the
--         receipt is not that of the latest delivery. Or 'superseded' for the whole call
local calls = #ARGV / 2
local known = recall_answers(KEYS, PARTITION_KEYS + 1, #KEYS)
local has_batches = redis.call('EXISTS', BATCHES) == 1

local results = {} -- by call: the result of each message
local of_batches = {} -- the sequences that were taken out of batches
local singles, claims = {}, {} -- the other sequences; and for each its receipt and the place of its result

for call = 1, calls do
  local words, count = {}, 0
  for receipt, token, seqs in runs(known[call] and '' or ARGV[calls + call]) do
    local rest = has_batches and is_first_delivery(receipt) and batch_without(token, seqs)
    if rest == '' then
      redis.call('HDEL', BATCHES, token)
    elseif rest then
      redis.call('HSET', BATCHES, token, rest)
    end
    for seq in string.gmatch(seqs, '%d+') do
      count = count + 1
      words[count] = 'done'
      if rest then
        of_batches[#of_batches + 1] = seq
      else
        singles[#singles + 1], claims[#claims + 1] = seq, {receipt = receipt, token = token, words = words, at = count}
      end
    end
  end
  results[call] = words
end

local settled, is_settled, keyed = {}, {}, {}
for i, meta in ipairs(singles[1] and redis.call('HMGET', META, unpack(singles)) or {}) do
  local seq, claim = singles[i], claims[i]
  local key = meta and not is_settled[seq] and key_if_latest(meta, claim.receipt)
  if key then
    is_settled[seq], settled[#settled + 1] = true, seq
    if key ~= '' then
      keyed[#keyed + 1] = seq
      keyed[#keyed + 1] = key
    end
    report(seq, claim.token, 0)
  else
    claim.words[claim.at] = 'not latest'
  end
end

local were_leased = 0
if settled[1] then
  if keyed[1] and exists(TAILS) then
    next_of_keys(KEYS, keyed) -- first, since a next message may be among the settled ones
  end
  were_leased = call_with_all('ZREM', LEASED, settled)
  if were_leased < #settled then
    call_with_all('ZREM', AGAIN, settled) -- messages whose lease has ended are there
  end
  discard(settled)
end
if of_batches[1] then
  discard_texts(of_batches)
  redis.call('HINCRBY', COUNTS, 'batched', -#of_batches)
end
if were_leased + #of_batches > 0 and redis.call('HDEL', COUNTS, 'full') == 1 then
  announce() -- other messages may be leased now
end
if settled[1] or of_batches[1] then
  redis.call('HINCRBY', COUNTS, 'acknowledged', #settled + #of_batches)
end

local out = {}
for call = 1, calls do
  local kept = known[call]
  if not kept then
    keep_answer(KEYS[PARTITION_KEYS + call], cmsgpack.pack(results[call]), ARGV[call])
  end
  out[call] = kept == 'superseded' and kept or table.concat(kept and cmsgpack.unpack(kept) or results[call], ',')
end
return out
