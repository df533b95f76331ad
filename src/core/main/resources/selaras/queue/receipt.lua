-- The common part of the scripts that act on one delivered message of each call (queue/partition), by its receipt.
local answers = require 'store/answers'
local partition = require 'queue/partition'
local states = require 'queue/states'

-- Returns for each call 'done', 'superseded', or 'not latest' if the receipt is not that of the latest delivery.
-- keys  of each call: the key of the remembered answer
-- args  of each call: how long the answer is remembered; the sequence, delivery and token of the receipt; and more
-- verb  carries out the operation. It gets the partition, the sequence, the entry in META, and the further arguments.
--       It returns a result only if it refuses
return function(keys, args, verb)
  local p = partition.open(keys)
  local out, keep_answer = answers.recall(keys, partition.KEYS + 1, #keys)

  local function carry_out(call, answer_ms, seq, delivery, token, ...)
    local meta = states.split_out_lease(p, seq, delivery, token)
    local result = meta and (verb(p, seq, meta, ...) or 'done') or 'not latest'
    keep_answer(call, result, answer_ms)
    return result
  end

  local calls = #keys - partition.KEYS
  for call = 1, calls do
    local own = {}
    for i = call, #args, calls do
      own[#own + 1] = args[i]
    end
    out[call] = out[call] or carry_out(call, unpack(own))
  end
  return out
end
