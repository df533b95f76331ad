-- Acknowledges delivered messages of several calls (queue/partition), which are then removed.
-- KEYS    of each call: the key of the remembered answer
-- ARGV    of each call: how long its answer is remembered, in ms; its receipts, as leases.runs reads them
-- Returns for each call a text with commas between the results: for each message 'done', or 'not latest' if the
--         receipt is not that of the latest delivery. Or 'superseded' for the whole call
local answers = require 'store/answers'
local leases = require 'queue/leases'
local partition = require 'queue/partition'
local states = require 'queue/states'

local calls = #ARGV / 2
local known, keep_answer = answers.recall(KEYS, partition.KEYS + 1, #KEYS)

local runs, tokens, out = {}, {}, {}
for call = 1, calls do
  out[call] = {}
  for receipt, token, seqs in leases.runs(known[call] and '' or ARGV[calls + call]) do
    runs[#runs + 1], tokens[#runs + 1] = {receipt = receipt, seqs = seqs, results = out[call]}, token
  end
end
if runs[1] then
  states.acknowledge(partition.open_without_clock(KEYS), runs, tokens)
end

for call = 1, calls do
  local kept, results = known[call], out[call]
  if not kept then
    keep_answer(call, cmsgpack.pack(results), ARGV[call])
  end
  out[call] = kept == 'superseded' and kept or table.concat(kept and cmsgpack.unpack(kept) or results, ',')
end
return out
