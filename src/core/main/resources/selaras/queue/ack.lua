-- Acknowledges delivered messages, which are then removed.
-- Uses    queue/prelude, queue/together, queue/report, queue/meta, queue/discard, store/answers
-- Calls   queue/next-of-keys
-- KEYS    of each call (together.lua): the key of the remembered answer, if the client sent a request id
-- ARGV    of each call: its id, or '' if the client sent one; then the sequence of each message; then
--         <delivery>:<token>: from the receipt of each message
-- Returns for each call a text with commas between the results: for each message 'done', or 'not latest' if the
--         receipt is not that of the latest delivery. Or 'superseded' for the whole call
local each = tonumber(ARGV[1]) -- the number of messages of a call
local answer_ms = ARGV[2] -- how long the answers to request ids of clients are remembered
local IDS, ANSWERS = 2, 13 -- the numbers of arguments and keys before those of the first call
local calls = (#ARGV - IDS) / (1 + 2 * each)
local messages = calls * each
local SEQUENCES = IDS + calls
local RECEIPTS = SEQUENCES + messages

local known = redis.call('HMGET', RECENT, 'begun', unpack(ARGV, IDS + 1, SEQUENCES))
local key_of = {} -- only for calls whose clients sent a request id
if KEYS[ANSWERS + 1] then
  local theirs, last = recall_answers(ANSWERS + 1, #KEYS), 0
  for call = 1, calls do
    if ARGV[IDS + call] == '' then
      last = last + 1
      key_of[call] = KEYS[ANSWERS + last]
      local kept = theirs[last]
      known[1 + call] = kept and (kept == 'superseded' and kept or table.concat(cmsgpack.unpack(kept), ','))
    end
  end
end
local metas = redis.call('HMGET', META, unpack(ARGV, SEQUENCES + 1, RECEIPTS))

local answers, settled, is_settled, keyed = {}, {}, {}, {}

for call = 1, calls do
  for i = call, messages, calls do
    local seq, receipt = ARGV[SEQUENCES + i], ARGV[RECEIPTS + i]
    local key = metas[i] and not is_settled[seq] and key_if_latest(metas[i], receipt)
    if key and not known[1 + call] then
      is_settled[seq] = true
      settled[#settled + 1] = seq
      if key ~= '' then
        keyed[#keyed + 1] = seq
        keyed[#keyed + 1] = key
      end
      if string.find(receipt, ':s', 1, true) then
        report(seq, string.match(receipt, ':(%w+)'), 0)
      end
    end
    answers[#answers + 1] = key and 'done' or 'not latest'
  end
end

if settled[1] then
  if keyed[1] and redis.call('EXISTS', TAILS) == 1 then
    next_of_keys(KEYS, keyed) -- first, since a next message may be among the settled ones
  end
  local were_leased = redis.call('ZREM', LEASED, unpack(settled))
  if were_leased > 0 and redis.call('HDEL', COUNTS, 'full') == 1 then
    announce() -- other messages may be leased now
  end
  if were_leased < #settled then
    redis.call('ZREM', AGAIN, unpack(settled)) -- messages whose lease has ended are there
  end
  local found = redis.call('EXISTS', EXTRAS, DUE, DUE, ERRORS, ERRORS) -- a key counts as often as it is named
  discard(settled, found % 2 == 1, found >= 2)
  redis.call('HINCRBY', COUNTS, 'acknowledged', string.format('%d', #settled))
end

local out, new = {}, {}
for call = 1, calls do
  out[call] = table.concat(answers, ',', (call - 1) * each + 1, call * each)
  if known[1 + call] then
    out[call] = known[1 + call]
  elseif key_of[call] then
    local words = {}
    for word in string.gmatch(out[call], '[^,]+') do
      words[#words + 1] = word
    end
    keep_answer(key_of[call], cmsgpack.pack(words), answer_ms)
  elseif out[call] ~= 'not latest' then
    new[#new + 1] = ARGV[IDS + call]
    new[#new + 1] = out[call]
  end
end
remember(new, known[1])
return out
