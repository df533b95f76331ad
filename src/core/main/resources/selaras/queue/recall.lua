-- Remembers the messages that a consume call has got, and shows them again if the call is repeated.
--
-- All releases read this form of an answer: a list with the id, delivery, token, key and text of each message; and
-- then, if there are any, a table from sequences to extras. A series remembers no text of a leased message, so the
-- acknowledgement frees it. The answer with a batch is a table with its token and its sequences.
--
-- The functions here and in deliver.lua pass the messages of a call as a list. It has the fields token and bytes, and
-- each message is a table with seq, delivery, first, extras and packed.
-- Uses    queue/batches, queue/message, store/answers

-- Returns the answer of consume.lua.
local function answer_of(outcome, passed, messages)
  if not messages[1] then
    return {outcome, passed, 0}
  end
  local answer, seqs, deliveries, firsts = {outcome, passed, 0, messages.token, '', '', '', '', ''}, {}, {}, {}
  for i, it in ipairs(messages) do
    seqs[i], deliveries[i], firsts[i] = it.seq, it.delivery, it.first
    answer[6 + 2 * i], answer[7 + 2 * i] = it.extras or '', it.packed
  end
  answer[5], answer[6], answer[7] = table.concat(seqs, ' '), table.concat(deliveries, ' '), table.concat(firsts, ' ')
  return answer
end

local function memory_of_batch(token, seqs)
  return cmsgpack.pack({token = token, seqs = seqs})
end

local function memory_of_messages(terms, reference, messages)
  local kept, kept_extras = {}, nil
  local needs_text = terms.lease_ms == 0 or terms.is_clients and not select(2, keys_of_answer(reference))
  for i, it in ipairs(messages) do
    local random, _, key, text_at = unpack_message(it.packed)
    local last = 5 * i
    kept[last - 4], kept[last - 3], kept[last - 2] = it.seq .. '-' .. random, it.delivery, messages.token
    kept[last - 1], kept[last] = key, needs_text and string.sub(it.packed, text_at)
    if it.extras and needs_text then
      kept_extras = kept_extras or {}
      kept_extras[it.seq] = it.extras
    end
  end
  return kept_extras and cmsgpack.pack(kept, kept_extras) or cmsgpack.pack(kept)
end

-- Splits a batch, and returns the list that would have been remembered for its messages.
local function list_of_batch(batch)
  split_batch(batch.token)
  local kept = {}
  for seq in string.gmatch(batch.seqs, '%d+') do
    local last = #kept
    kept[last + 1], kept[last + 2], kept[last + 3] = seq .. '-0', '1', batch.token
    kept[last + 4], kept[last + 5] = '', false
  end
  return kept
end

-- Returns the messages of a remembered answer, without those that were since redelivered, perhaps to another consumer,
-- or returned to the queue. If a lease is over and its message no longer exists, another consumer may have settled it.
-- Returns 'superseded' if the client's series has gone on, or lacks one of its messages.
local function recall_messages(terms, reference, answer)
  if answer == 'superseded' then
    return answer
  end
  local own_key = keys_of_answer(reference)
  local age = own_key and terms.answer_ms - redis.call('PTTL', own_key) or math.huge
  local kept, kept_extras = cmsgpack.unpack(answer)
  kept = kept.token and list_of_batch(kept) or kept
  local messages = {token = kept[3], bytes = 0}
  for i = 1, #kept, 5 do
    local id, delivery, token, key, text = unpack(kept, i, i + 4)
    local seq, random = string.match(id, '^(%d+)-(%w+)$')
    local body, meta = redis.call('HGET', BODY, seq), redis.call('HGET', META, seq)
    local produced = body and select(2, unpack_message(body)) or '0'
    local packed = text and pack_message(random, produced, pack_content(key, text)) or body
    local is_over, first = not text or terms.lease_ms > 0 and age > terms.lease_ms, '0'
    if meta then
      local latest, latest_token
      latest, latest_token, first = unpack_meta(meta)
      is_over = latest ~= delivery or latest_token ~= token
    end
    if packed and not is_over then
      local extras = kept_extras and kept_extras[seq] or redis.call('HGET', EXTRAS, seq)
      messages[#messages + 1] = {seq = seq, delivery = delivery, first = first, extras = extras, packed = packed}
      messages.bytes = messages.bytes + #packed
    end
  end
  local lacks_one = kept[5] == false and 5 * #messages < #kept
  return terms.is_clients and lacks_one and 'superseded' or messages
end
