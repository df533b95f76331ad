-- Leases the next messages to several calls (prelude.lua), or removes them at once.
-- Uses    queue/recall, queue/take-batch, queue/at-once
-- Calls   queue/give-back, queue/turn, pace/open-pace
-- KEYS    of each call: the key of the remembered answer
-- ARGV    of each call: the token of its deliveries
-- Returns for each call a list. It begins with 'done'; with 'emptied' if no message is ready after those of this call;
--         or with one of these outcomes, which are not remembered:
--         'too many in flight' if there are messages but the maximum number is leased; 'later' if the calls before it
--         have received so much that this call has to be made again; 'call again' if it has met only messages that
--         expire, wait or are gone, but there may be others; 'standby' or 'unconfirmed' (turn.lua); 'superseded'.
--         Then come the number of selected messages that are gone, and 1 if the script has made dead letters.
--         If there are messages, their token follows; three texts with spaces, of their sequences, the numbers of their
--         deliveries and the ms of their first deliveries, of which the last two may have one value for all; and then
--         the extras and the value in BODY of each
local lease_ms = tonumber(ARGV[1]) -- 0 to remove the messages at once
local max = tonumber(ARGV[2]) -- the maximum number of messages of a call
local bytes_max = tonumber(ARGV[3]) -- the size after which a call gets no more messages
local max_deliveries = ARGV[4] -- the deliveries after which a message becomes a dead letter
local in_flight_max = ARGV[5] -- the maximum number of leased messages
local per_key = tonumber(ARGV[6]) -- the maximum number of messages with one key in a call
local back_after = ARGV[7] -- the deliveries after which a returned message moves to the back; 0 for never
local max_on_return = ARGV[8] -- max_deliveries for the end of a lease; greater if only a consume makes dead letters
local selection = ARGV[9] -- '', or the epoch of a search (search.lua), a comma, and <sequence>:<digest>, of each match
local mark = ARGV[10] -- the mark of the consumer (signs.lua), of its program if that is enough, or ''
local turns = ARGV[11] -- 'single' for a single active consumer, 'shared' for the other rule of turn.lua, or ''
-- '' if the queue keeps no groups in order, 'one' for a consumer that gets one message of a group at a time, or else a
-- comma and then the sequence of the last message that the consumer holds of each group
local groups = ARGV[12]
local answer_ms = ARGV[13] -- how long the answers are remembered
local is_clients = ARGV[14] == '1' -- whether the client has sent the request id
local is_waiting = ARGV[15] == '1' -- whether the consumers wait, so that they get no empty answer from memory
local may_batch = ARGV[16] == '1' -- whether the messages may be leased as a batch
local pace_settings = ARGV[17] -- see pace/open-pace.lua
local TOKENS = 17 -- the number of arguments before the first token

local BATCHES_MAX, BATCHED_MAX = 500, 20000 -- a script may have to read all batches, and to split them

local terms = {
  lease_ms = lease_ms, max = max, bytes_max = bytes_max, max_deliveries = max_deliveries, per_key = per_key,
  back_after = back_after, max_on_return = max_on_return, selection = selection, mark = mark, groups = groups,
  answer_ms = answer_ms, is_clients = is_clients
}
local keeps_empty = is_clients and not is_waiting
local calls = #ARGV - TOKENS
local out, all_bytes = {}, 0

local open = {} -- the calls that have no answer yet
local known, keep_answer = recall_answers(KEYS, PARTITION_KEYS + 1, #KEYS)
for call = 1, calls do
  local messages = known[call] and all_bytes < BYTES_AT_ONCE
    and recall_messages(terms, KEYS[PARTITION_KEYS + call], known[call])
  if messages == 'superseded' then
    out[call] = {'superseded', 0, 0}
  elseif messages and (messages[1] or keeps_empty) then
    out[call], all_bytes = answer_of('done', 0, messages), all_bytes + messages.bytes
  else
    open[#open + 1] = call
  end
end
if not open[1] then
  return out
end

local counts = redis.call('HMGET', COUNTS, 'batched', 'batch_end', 'stopped', 'lanes', 'size')
local stopped, has_lanes = counts[3], counts[4]
terms.first_read = math.min(#open, math.ceil(BYTES_AT_ONCE / (counts[5] or 1))) -- in messages

-- Due messages are made ready first, and at least as many as may be delivered, so that no new message is delivered
-- before one whose lease has ended.
local batched, batch_end = count_batched(now, counts)
local before, is_plain = '(' .. NOW, redis.call('EXISTS', LEASED, DELAYED, AGAIN, TAILS) == 0
if not is_plain and redis.call('ZCOUNT', LEASED, '-inf', before) + redis.call('ZCOUNT', DELAYED, '-inf', before) > 0
then
  give_back(KEYS, {math.max(DUE_AT_ONCE, #open * max), max_on_return})
end

if turns ~= '' and max > 0 then
  -- luacheck: push ignore 431
  -- Uses    queue/signs
  -- luacheck: pop
  local is_let_in = turns == 'shared' and has_fresh_sign(program_of(mark))
  local not_its_turn = not is_let_in and turn(KEYS, {mark, turns == 'single' and '1' or '0', max_on_return})
  if not_its_turn then
    for _, call in ipairs(open) do
      out[call] = {not_its_turn, 0, 0}
    end
    return out
  end
end
local pace = (pace_settings ~= '' or stopped or has_lanes) and open_pace(KEYS, {pace_settings, stopped, has_lanes})
local allowed = pace and pace.allowed or math.huge
terms.is_paced, terms.lanes = pace and true, pace and pace.lanes
is_plain = is_plain and not pace and not noted.has_split
if noted.has_split then
  batched, batch_end = count_batched(now)
end

local may_lease = lease_ms == 0 and math.huge
  or in_flight_max - (is_plain and 0 or redis.call('ZCARD', LEASED)) - batched
local lease_end = string.format('%.0f', now + lease_ms)
local served, delivered = 0, 0

local most = math.min(#open * max, may_lease, allowed)
if may_batch and most >= 1 and not terms.lanes and (is_plain or redis.call('EXISTS', AGAIN, TAILS) == 0)
  and (batched < BATCHES_MAX or batched < BATCHED_MAX and redis.call('HLEN', BATCHES) < BATCHES_MAX) then
  local tokens = {}
  for i = 1, #open do
    tokens[i] = ARGV[TOKENS + open[i]]
  end
  local take, finish = open_batches(terms, tokens, most, lease_end)
  while open[served + 1] and all_bytes < BYTES_AT_ONCE and delivered < most do
    local answer, seqs, count, bytes = take(served + 1, math.min(max, most - delivered))
    if not answer then
      break
    end
    served, delivered, may_lease, all_bytes = served + 1, delivered + count, may_lease - count, all_bytes + bytes
    out[open[served]] = answer
    if count > 0 or keeps_empty then
      keep_answer(open[served], memory_of_batch(tokens[served], seqs), answer_ms)
    end
  end
  finish()
  if delivered > 0 and batch_end <= now + lease_ms then
    redis.call('HINCRBY', COUNTS, 'batched', delivered)
  elseif delivered > 0 then
    redis.call('HSET', COUNTS, 'batched', batched + delivered, 'batch_end', lease_end)
  end
end

if open[served + 1] then
  -- luacheck: push ignore 431
  -- Uses    queue/deliver
  -- luacheck: pop
  local deliver, finish = open_deliveries(terms, may_lease, lease_end)
  for i = served + 1, #open do
    local call = open[i]
    if all_bytes >= BYTES_AT_ONCE then
      out[call] = {'later', 0, 0}
    else
      local outcome, passed, messages = deliver(ARGV[TOKENS + call], allowed - delivered)
      out[call] = answer_of(outcome, passed, messages)
      delivered, all_bytes = delivered + #messages, all_bytes + messages.bytes
      if messages[1] or keeps_empty and outcome == 'done' then
        keep_answer(call, memory_of_messages(terms, KEYS[PARTITION_KEYS + call], messages), answer_ms)
      end
    end
  end
  finish()
end

if pace then
  pace.close(delivered)
end
if delivered > 0 then
  redis.call('HINCRBY', COUNTS, 'delivered', delivered)
end
if noted.has_made_dead then
  out[open[1]][3] = 1
end
return out
