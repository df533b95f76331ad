-- Leases the next messages to several calls, or removes them at once.
-- Returns for each call a list. It begins with 'done'; with 'emptied' if no message is ready after those of this call;
--         with 'repeated' if an earlier attempt has got messages;
--         or with one of these outcomes, which are not remembered:
--         'too many in flight' if there are messages but the maximum number is leased, or 'too many results' if the
--         results of jobs leave no room for more; 'too many keys' (pace/key-room); 'later' if the calls before it
--         have received so much that this call has to be made again; 'call again' if it has met only messages that
--         expire, wait or are gone, but there may be others; 'standby' or 'unconfirmed' (queue/turns); 'superseded';
--         'withdrawn' (queue/withdraw);
--         'needs', a space and the size of the next message, if that exceeds bytes_reserved; or an obstacle of
--         pages/admission, which also has arguments of its own.
--         Then come the number of selected messages that are gone, and 1 if the script has made dead letters.
--         If there are messages, their token follows; three texts with spaces, of their sequences, the numbers of their
--         deliveries and the ms of their first deliveries, of which the last two may have one value for all; and then
--         the extras and the packed message of each. Those of a paged one are stand-ins (pages/stand-in).
--         A list of checkpoints may follow (job/checkpoints). With bytes_reserved, new deliveries end with their total
-- Its arguments are:
--   tokens          of each call: that of its deliveries
--   has_polls       whether the calls can be withdrawn; polls then has the first token of each, unless tokens has
--   lease_ms        0 to remove the messages at once
--   max             the maximum number of messages of a call
--   bytes_max       the size after which a call gets no more messages
--   bytes_reserved  the size that the messages of a call must not exceed, since the node has no more heap for them
--   in_flight_max   the maximum number of leased messages
--   result_max      see job/result-room, which has further arguments
--   max_on_return   the deliveries after which a message becomes a dead letter when its lease ends
--   max_deliveries  the same when it is about to be delivered, if that is another number
--   keeps_expired   see queue/expiry
--   per_key         the maximum number of messages with one key in a call, if that is more than 1
--   back_after      the deliveries after which a returned message moves to the back
--   selection       the epoch of a search (queue/search), a comma, and <sequence>:<digest>, of each match
--   waiting_matches, unmatched_leaders
--                   the sequences of the matches that wait in groups, and of the ready messages that they may overtake
--   consumer        the id of the consumer (queue/turns), or of its program if that is enough;
--                   admitted programs may omit it
--   turns           'single' for a single active consumer, or 'shared' for the other rule of queue/turns
--   is_admitted     whether the node knows that queue/turns has let the program in
--   groups          if the queue keeps groups in order: 'one' for a consumer that gets one message of a group at a
--                   time, or else a comma and then the sequence of the last message that it holds of each group
--   rate, key_limits  those of the queue (pace/rate) and of its keys (pace/lanes), if it has any
--   divides_rate    whether rate is only this partition's part
--   is_operator     whether the call moves messages for an operator, so that no pause, hold or rate applies
--   has_request_id  whether the client has sent the request id
--   remembered_max  the remembered bytes (store/answers) at which the calls are refused with 'too many ids'
--   is_long_poll    whether the consumers wait, so that they get no empty answer from memory
--   taken_before    the messages from other partitions, if all of a call share a lease (queue/time-limit)
--   may_batch       whether the messages may be leased as a batch
local integer = require 'store/integer'
local recall = require 'queue/recall'
local states = require 'queue/states'

local p, known, keep_answer = require('queue/partition').open_with_answers(args)
local DUE_AT_ONCE = 256 -- how many messages may move, expire, wait or become dead letters
local BYTES_AT_ONCE = 4000000 -- more would delay other calls, and a slow network would exceed its timeout
local BATCHES_MAX, BATCHED_MAX = 500, 20000 -- a script may have to read all batches, and to split them

local max, keeps_empty = args.max, args.has_request_id and not args.is_long_poll
local out, all_bytes, bytes_reserved = {}, 0, args.bytes_reserved or math.huge

-- One command finds out that a queue has only plain messages, and that no poll is closed.
local closed = {}
for call = 1, args.has_polls and args.calls or 0 do
  closed[call] = p:closed_poll((args.polls or args.tokens)[call])
end
local found = redis.call('EXISTS', p.LEASED, p.DELAYED, p.AGAIN, p.TAILS, unpack(closed))

local open, tokens = {}, {} -- the calls that have no answer yet, and their tokens
for call = 1, args.calls do
  local messages = known[call] and all_bytes < BYTES_AT_ONCE
    and recall.split_and_read(p, args, args.ANSWERS[call], known[call])
  if messages == 'superseded' then
    out[call] = {'superseded', 0, 0}
  elseif found > 0 and closed[call] and redis.call('EXISTS', closed[call]) == 1 then
    out[call] = {'withdrawn', 0, 0}
  elseif messages and messages.bytes > bytes_reserved then
    out[call] = {'needs ' .. messages.bytes, 0, 0}
  elseif messages and (messages[1] or keeps_empty) then
    out[call] = recall.answer(messages.token and 'repeated' or 'done', 0, messages)
    require('job/checkpoints').append(p, out[call], messages)
    all_bytes = all_bytes + messages.bytes
  else
    open[#open + 1], tokens[#open + 1] = call, args.tokens[call]
  end
end
if not open[1] then
  return out
end

local function refuse_all(outcome)
  for _, call in ipairs(open) do
    out[call] = {outcome, 0, 0}
  end
  return out
end

if args.remembered_max and require('store/answers').fade_remembered(p) >= args.remembered_max then
  return refuse_all('too many ids')
end

local counts =
  redis.call('HMGET', p.COUNTS, 'batched', 'batch_end', 'stopped', 'lanes', 'size', 'delivered', 'in_parts',
    'job_bytes')
local stopped, has_lanes, mean_size = counts[3], counts[4], counts[5]
p.exists.LANES, p.in_parts = has_lanes and true, tonumber(counts[7] or 0)

-- Due messages are made ready first, and at least as many as may be delivered, so that no new message is delivered
-- before one whose lease has ended.
local batched, batch_end = states.split_ended_batches(p, counts)
local is_plain = found == 0 and not p.has_split
local before = not is_plain and '(' .. p.now_text
local next_due = before and states.next_delay_end(p)
if before and (next_due and next_due < p.now or redis.call('ZCOUNT', p.LEASED, '-inf', before) > 0) then
  local at_most = math.max(DUE_AT_ONCE, #open * max)
  require('queue/retry').release_due(p, args, at_most, args.max_on_return)
  require('queue/expiry').remove_expired(p, args, at_most)
  next_due = next_due and states.next_delay_end(p)
end
if args.is_long_poll then
  p:announce_delay(next_due) -- a node keeps only the earliest time, and may not have listened before
end

local refusal = args.turns and max > 0 and require('queue/turns').claim(p, args, tokens)
if refusal then
  return refuse_all(refusal)
end
local pace = not args.is_operator and (args.rate or args.key_limits or stopped or has_lanes)
  and require('pace/limits').begin_delivery(p, args, stopped, has_lanes)
local allowed = pace and pace.allowed or math.huge
if p.has_split then
  batched, batch_end = states.split_ended_batches(p)
end
is_plain = is_plain and not pace and not p.has_split

local leases = args.lease_ms > 0 and (is_plain and 0 or redis.call('ZCARD', p.LEASED)) + batched
local with_room = counts[8] and leases and args.result_max and require('job/result-room')(p, args)
local leases_max = math.min(args.in_flight_max, with_room or math.huge)

-- What the modules that take messages need to know besides the request.
local plan = {
  lease_end = integer(p.now + args.lease_ms), is_paced = pace, lanes = pace and pace.lanes,
  first_read = math.min(#open, math.ceil(BYTES_AT_ONCE / (mean_size or 1))), -- in messages
  may_pass = DUE_AT_ONCE, bytes_at_once = BYTES_AT_ONCE, bytes_reserved = bytes_reserved,
  refusal = leases_max < args.in_flight_max and 'too many results' or 'too many in flight',
  may_lease = leases and leases_max - leases or math.huge
}
local served, delivered = 0, 0

local function add_position(answer)
  answer[#answer + 1] = args.bytes_reserved and answer[4] and not args.selection and (counts[6] or 0) + delivered or nil
end

local most = math.min(#open * max, plan.may_lease, allowed)
if args.may_batch and most >= 1 and not plan.lanes and (is_plain or redis.call('EXISTS', p.AGAIN, p.TAILS) == 0)
  and (batched < BATCHES_MAX or batched < BATCHED_MAX and redis.call('HLEN', p.BATCHES) < BATCHES_MAX) then
  local take, batches = require('queue/take-batch')(p, args, plan, tokens, most)
  while open[served + 1] and all_bytes < BYTES_AT_ONCE and delivered < most do
    local answer, seqs, count, bytes = take(served + 1, math.min(max, most - delivered))
    if not answer then
      break
    end
    served, delivered, all_bytes = served + 1, delivered + count, all_bytes + bytes
    out[open[served]] = answer
    add_position(answer)
    if count > 0 or keeps_empty and answer[1] == 'done' then
      keep_answer(open[served], recall.memory_of_batch(tokens[served], seqs))
    end
  end
  if delivered > 0 then
    local so_far = {batched = batched, batch_end = batch_end, delivered = counts[6] or 0}
    states.lease_in_batches(p, batches, delivered, plan.lease_end, so_far)
    plan.may_lease = plan.may_lease - delivered
  end
end

if open[served + 1] then
  local deliver, finish = require('queue/deliver')(p, args, plan)
  for i = served + 1, #open do
    local call = open[i]
    if all_bytes >= BYTES_AT_ONCE then
      out[call] = {'later', 0, 0}
    elseif delivered > 0 and args.turns == 'single' and not args.consumer and args.lease_ms > 0 then
      states.note_lease_wanted(p) -- a consumer without a name gets messages only while none is leased
      out[call] = {'standby', 0, 0}
    else
      local outcome, passed, messages = deliver(tokens[i], allowed - delivered)
      out[call] = recall.answer(outcome, passed, messages)
      if counts[8] then
        require('job/checkpoints').append(p, out[call], messages)
      end
      delivered, all_bytes = delivered + #messages, all_bytes + messages.bytes
      add_position(out[call])
      if messages[1] or keeps_empty and outcome == 'done' then
        keep_answer(call, recall.memory_of_messages(args, args.ANSWERS[call], messages))
      end
    end
  end
  finish()
end

if pace then
  pace.close(delivered)
end
if p.has_buried then
  out[open[1]][3] = 1
end
return out
