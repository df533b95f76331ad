-- The common part of the scripts that act on one delivered message by its receipt.
-- Uses    queue/held, store/answers
-- KEYS    of each call (together.lua describes how calls share a script): the key of the remembered answer
-- ARGV    of each call: the parameters of carry_out after the first one
-- Returns for each call 'done', 'superseded', or 'not latest' if the receipt is not that of the latest delivery
local ANSWERS = 13 -- the number of keys before that of the first call

-- The function verb carries out the operation. It gets the sequence, the token, the value in META, and the remaining
-- arguments of the call.
local function by_receipt(verb)
  -- key_at      the place of the key of the answer in KEYS
  -- answer_ms   how long the answer is remembered
  -- is_clients  '1' if the client sent the request id
  local function carry_out(key_at, answer_ms, is_clients, seq, delivery, token, ...)
    local known = recall_answers(key_at, key_at)[1]
    if known then
      return known
    end
    local meta = held(seq, delivery, token)
    if meta then
      verb(seq, token, meta, ...)
    end
    local result = meta and 'done' or 'not latest'
    if meta or is_clients == '1' then
      keep_answer(KEYS[key_at], result, answer_ms)
    end
    return result
  end

  local calls, out = #KEYS - ANSWERS, {}
  for call = 1, calls do
    local own = {}
    for i = call, #ARGV, calls do
      own[#own + 1] = ARGV[i]
    end
    out[call] = carry_out(ANSWERS + call, unpack(own))
  end
  return out
end
