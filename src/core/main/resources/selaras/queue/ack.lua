-- Acknowledges delivered messages of several calls (prelude.lua), which are then removed.
-- Uses    queue/batches, queue/report, queue/discard, store/answers
-- Calls   queue/next-of-keys
-- KEYS    of each call: the key of the remembered answer
-- ARGV    of each call: how long its answer is remembered, in ms; its receipts, as runs in meta.lua reads them
-- Returns for each call a text with commas between the results: for each message 'done', or 'not latest' if the
--         receipt is not that of the latest delivery. Or 'superseded' for the whole call
local calls = #ARGV / 2
local known, keep_answer = recall_answers(KEYS, PARTITION_KEYS + 1, #KEYS)

local all_runs, tokens = {}, {}
for call = 1, calls do
  for receipt, token, seqs in runs(known[call] and '' or ARGV[calls + call]) do
    all_runs[#tokens + 1] = {call, receipt, seqs}
    tokens[#tokens + 1] = token
  end
end

local results = {} -- by call: the result of each message
local of_batches = {} -- the sequences that were taken out of batches
local singles, claims = {}, {} -- the other sequences; and for each its receipt and the place of its result
local rests, ended = {}, {} -- by token: what is left of a batch; and the tokens of those of which nothing is left

for i, stored in ipairs(tokens[1] and redis.call('HMGET', BATCHES, unpack(tokens)) or {}) do
  local token, call, receipt, seqs = tokens[i], unpack(all_runs[i])
  local batch, rest = rests[token] or stored, nil
  if batch and batch ~= '' and is_first_delivery(receipt) then
    rest = batch_without(token, batch, seqs)
    rests[token] = rest or ''
  end
  if rest == '' then
    ended[#ended + 1] = token
  elseif rest then
    redis.call('HSET', BATCHES, token, rest)
  end
  local words = results[call] or {}
  results[call] = words
  for seq in string.gmatch(seqs, '%d+') do
    words[#words + 1] = 'done'
    if rest then
      of_batches[#of_batches + 1] = seq
    else
      singles[#singles + 1], claims[#claims + 1] = seq, {receipt = receipt, token = token, words = words, at = #words}
    end
  end
end
call_with_all('HDEL', BATCHES, ended)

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
  local kept, words = known[call], results[call] or {}
  if not kept then
    keep_answer(call, cmsgpack.pack(words), ARGV[call])
  end
  out[call] = kept == 'superseded' and kept or table.concat(kept and cmsgpack.unpack(kept) or words, ',')
end
return out
