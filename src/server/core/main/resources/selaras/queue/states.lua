-- The states of a message, and the transitions between them; architecture.md has the picture. A transition also keeps
-- the counts, the indexes and the texts, and notifies the waiting consumers. It knows nothing of jobs, so those that
-- end a message or return it from its consumer are only for queue/lifecycle.
--
-- A message is in exactly one state:
--   ready    FRESH    list: the messages that have been ready since they were produced, oldest first. In a paged
--                     backlog, PARTS names further such lists, which count as FRESH (queue/fresh)
--            AGAIN    sorted set: all others, scored by the sequence plus the offset of the priority (queue/message). A
--                     message with options is never in FRESH, since it could not be taken from the middle of a list
--   delayed  DELAYED  sorted set, scored by the ms when the delay ends
--   leased   LEASED   sorted set, scored by the ms when the lease ends; or BATCHES (queue/leases)
--   waiting  NEXT     hash: sequence -> <sequence>:<ms when due> of the message with the same key that waits behind it
--   dead     DEAD     sorted set, scored by the sequence
-- Within one consume call it may also be taken: no longer ready, and about to be leased, removed or held behind.
-- Within one function of queue/lifecycle it may have ended: it has left its state, but its texts and META are there.
--
-- In a queue ordered by key, and in the groups that consumers have begun (queue/groups), the messages with one key form
-- a chain. Only the first one can be ready, leased or delayed, and the others wait. Only a consumer that asks for
-- several messages of a key leases some of those too; they keep their places in the chain.
--   TAILS        hash: key -> the youngest message of its chain
--   FOLLOWS      sorted set: a message that may have to leave the middle of its chain, scored by the one before it
--   LOST_TAILS   set: lost messages that are gone, but may still be in TAILS because their keys are unknown
-- These keys say more about a message:
--   META         hash: its deliveries and its receipt (queue/leases), which stays valid after the lease has ended
--   EXCUSED      hash: how many of its deliveries do not count. Such a message has an error too (queue/texts)
--   TOGETHER     hash: <token>:<number of messages> of a delivery that shares a time limit (queue/time-limit)
--   DUE          hash: the ms when the latest delay ended that held it back. Its retention counts from then
--   EXPIRIES     sorted set, scored by the ms when it expires, of those with a time to live that are not leased
--   HAS_OPTIONS  exists while a message may have options
local bytes = require 'queue/bytes'
local call_with_all = require 'store/call-with-all'
local fresh = require 'queue/fresh'
local integer = require 'store/integer'
local leases = require 'queue/leases'
local message = require 'queue/message'
local texts = require 'queue/texts'

local states = {}

-- The steps of which the transitions are made

local function update_lanes(p, seqs)
  if p:has('LANES') then
    require('pace/lanes').file(p, seqs, math.huge)
  end
end

-- Returns whether returning messages need no step of their own.
function states.can_return_in_bulk(p)
  return redis.call('EXISTS', p.HAS_OPTIONS, p.FOLLOWS, p.RETURNS, p.LANES, p.RUNNING) == 0
end

-- A plain queue has none of the keys for which a returning message looks. One command finds that out.
function states.note_if_plain(p)
  local exists = p.exists
  if exists.RETURNS == nil and states.can_return_in_bulk(p) then
    exists.HAS_OPTIONS, exists.FOLLOWS, exists.RETURNS, exists.LANES, exists.RUNNING = false, false, false, false, false
  end
end

-- Returns the message before this one in its chain, if FOLLOWS has it.
local function leader_of(p, seq)
  return p:has('FOLLOWS') and redis.call('ZSCORE', p.FOLLOWS, seq)
end

-- Returns the sequence and the due time in a value of NEXT, or nil for none.
function states.unpack_next(stored)
  return string.match(stored or '', '^(%d+):(%d+)')
end

-- Records which message is before a waiting one, so that the waiting one can leave the middle of its chain.
function states.record_leader(p, seq, leader)
  redis.call('ZADD', p.FOLLOWS, leader, seq)
  p.exists.FOLLOWS = true
end

-- Does the same for the messages of a range of sequences that one part of NEXT has. Returns the next cursor, and
-- whether there were any.
function states.record_leaders(p, cursor, first, last)
  local AT_ONCE, has_found = 2000, false
  local next_cursor, links = unpack(redis.call('HSCAN', p.NEXT, cursor, 'COUNT', AT_ONCE))
  for i = 1, #links, 2 do
    local seq = states.unpack_next(links[i + 1])
    if tonumber(seq) >= first and tonumber(seq) <= last then
      states.record_leader(p, seq, links[i])
      has_found = true
    end
  end
  return next_cursor, has_found
end

-- Lets the time to live of a message apply again, which it does not during a lease. Returns the offset of its priority.
local function resume_expiry(p, seq)
  states.note_if_plain(p)
  local offset, expires = message.options(p:has('HAS_OPTIONS') and texts.extras(p, seq))
  if expires then
    redis.call('ZADD', p.EXPIRIES, expires, seq)
  end
  return offset
end

-- Makes a message ready that is not new. If it is not the first of its chain, it waits there.
local function enter_ready(p, seq)
  local RETURNS_MAX = 500000
  local offset = resume_expiry(p, seq)
  if not leader_of(p, seq) then
    redis.call('ZADD', p.AGAIN, offset and offset + seq or seq, seq)
    if p:has('RETURNS') and redis.call('RPUSHX', p.RETURNS, seq) > RETURNS_MAX then
      redis.call('UNLINK', p.RETURNS) -- all searches start anew
    end
    p:announce()
  end
  update_lanes(p, {seq})
end

local function enter_delayed(p, seq, due)
  redis.call('ZADD', p.DELAYED, due, seq)
  p:announce_delay(tonumber(due))
end

-- Returns the time in ms when the first delay ends, or nil.
function states.next_delay_end(p)
  return tonumber(redis.call('ZRANGE', p.DELAYED, '0', '0', 'WITHSCORES')[2])
end

-- Notifies the waiting consumers if one was refused since the maximum number of messages was leased.
local function announce_free_lease(p)
  if redis.call('HDEL', p.COUNTS, 'full') == 1 then
    p:announce()
  end
end

-- Takes a message out of LEASED, DELAYED or AGAIN. Returns false if it was in none of them.
local function leave(p, seq)
  if redis.call('ZREM', p.LEASED, seq) == 1 then
    announce_free_lease(p)
  elseif redis.call('ZREM', p.DELAYED, seq) == 1 then
    redis.call('HSET', p.DUE, seq, p.now_text)
  else
    return redis.call('ZREM', p.AGAIN, seq) == 1
  end
  return true
end

function states.add_to_total(p, total, count)
  if total and count > 0 then
    redis.call('HINCRBY', p.COUNTS, total, integer(count))
  end
end

-- Batches of leases

-- Splits the batch with this token into single leases. Returns false if there is none.
function states.split_batch(p, token)
  local batch = redis.call('HGET', p.BATCHES, token)
  if not batch then
    return false
  end
  local lease_end, delivered, seqs = leases.unpack_batch(batch)
  local meta, metas, ends = leases.pack('1', token, delivered, delivered, ''), {}, {}
  for seq in string.gmatch(seqs, '%d+') do
    local last = #metas
    metas[last + 1], metas[last + 2], ends[last + 1], ends[last + 2] = seq, meta, lease_end, seq
  end
  call_with_all('HSET', p.META, metas)
  call_with_all('ZADD', p.LEASED, ends)
  redis.call('HDEL', p.BATCHES, token)
  redis.call('HINCRBY', p.COUNTS, 'batched', -#metas / 2)
  p.has_split = true
  return true
end

function states.split_batches_if(p, is_wanted_token)
  for _, token in ipairs(redis.call('HKEYS', p.BATCHES)) do
    if is_wanted_token(token) then
      states.split_batch(p, token)
    end
  end
end

-- Splits the batches whose leases end before a time.
function states.split_batches(p, time)
  local all, earliest = redis.call('HGETALL', p.BATCHES), nil
  for i = 1, #all, 2 do
    local lease_end = leases.unpack_batch(all[i + 1])
    if tonumber(lease_end) < time then
      states.split_batch(p, all[i])
    elseif not earliest or tonumber(lease_end) < tonumber(earliest) then
      earliest = lease_end
    end
  end
  if earliest then
    redis.call('HSET', p.COUNTS, 'batch_end', earliest)
  end
end

-- Splits the batches whose leases have ended. Returns how many messages stay in batches, and batch_end or math.huge.
-- counts  begins with the fields batched and batch_end, if the caller has read them
function states.split_ended_batches(p, counts)
  counts = counts or redis.call('HMGET', p.COUNTS, 'batched', 'batch_end')
  if tonumber(counts[1] or 0) > 0 and tonumber(counts[2] or 0) < p.now then
    states.split_batches(p, p.now)
    counts = redis.call('HMGET', p.COUNTS, 'batched', 'batch_end')
  end
  local batched = tonumber(counts[1] or 0)
  return batched, batched > 0 and tonumber(counts[2] or 0) or math.huge
end

-- Returns the entry in META if this delivery is the latest one of the message and was not settled since; else nil.
-- The lease is then a single one, as the transitions of one message need it.
function states.split_out_lease(p, seq, delivery, token)
  local meta = leases.meta(p, seq) or states.split_batch(p, token) and leases.meta(p, seq)
  return meta and meta.deliveries == tonumber(delivery) and meta.token == token and meta or nil
end

-- Takes the runs of receipts out of their batches. Returns the sequences that it has found there, and the other
-- receipts, each a table with seq, run, and the place of its result.
local function take_from_batches(p, runs, tokens)
  local found, others = {}, {}
  local rests, ended = {}, {} -- by token: what is left of a batch; and the tokens of those of which nothing is left
  for i, stored in ipairs(redis.call('HMGET', p.BATCHES, unpack(tokens))) do
    local run, token = runs[i], tokens[i]
    local batch, rest, results = rests[token] or stored, nil, run.results
    if batch and batch ~= '' and leases.is_first_delivery(run.receipt) then
      rest = leases.batch_without(batch, run.seqs)
      rests[token], run.batch = rest or '', rest and batch
      if rest == '' then
        ended[#ended + 1] = token
      elseif rest then
        redis.call('HSET', p.BATCHES, token, rest)
      else
        states.split_batch(p, token)
      end
    end
    for seq in string.gmatch(run.seqs, '%d+') do
      results[#results + 1] = 'done'
      if rest then
        found[#found + 1] = seq
      else
        others[#others + 1] = {seq = seq, run = run, token = token, place = #results}
      end
    end
  end
  call_with_all('HDEL', p.BATCHES, ended)
  return found, others
end

-- Checks the receipts that take_from_batches has left, and notifies the pushers of the valid ones. Returns their
-- sequences, and by sequence their keys and their acks (job/outcomes). It also fills metas, if that is given.
local function accept_receipts(p, receipts, metas)
  local seqs, valid, keys, acks = {}, {}, {}, {}
  for i, it in ipairs(receipts) do
    seqs[i] = it.seq
  end
  for i, stored in ipairs(redis.call('HMGET', p.META, unpack(seqs))) do
    local it = receipts[i]
    local key = not keys[it.seq] and leases.key_if_latest(stored, it.run.receipt)
    if key then
      keys[it.seq], valid[#valid + 1] = key, it.seq
      acks[it.seq] = it.run.values and {result = it.run.values[it.run.receipt .. it.seq]}
      if metas then
        metas[it.seq] = leases.unpack(stored)
      end
      leases.notify_pusher(it.seq, it.token, 0)
    else
      it.run.results[it.place] = 'not latest'
    end
  end
  return valid, keys, acks
end

-- New messages

-- Enters the options of a new message in their indexes. Returns the offset of its priority.
local function index_options(p, it, leader)
  local offset, expires = message.options(it.extras)
  it.name = message.name(it.extras)
  p.exists.HAS_OPTIONS = p.exists.HAS_OPTIONS or redis.call('SET', p.HAS_OPTIONS, '')
  if expires then
    redis.call('ZADD', p.EXPIRIES, expires, it.seq)
  end
  if leader and (expires or it.name) then
    states.record_leader(p, it.seq, leader)
  end
  return offset
end

local function tail_of(p, key, usage)
  local tail = redis.call('HGET', p.TAILS, key)
  return not (tail and usage.lost_tails and redis.call('SISMEMBER', p.LOST_TAILS, tail) == 1) and tail
end

-- Stores the texts of new messages, before each gets its state.
-- messages  tables with seq, packed, extras or '', and due, the ms when the delay ends; in the order of their sequences
-- usage     what bytes.usage has returned before
function states.store_texts(p, messages, usage, by_key)
  texts.put(p, messages, usage)
  if by_key and usage.messages == 0 and redis.call('EXISTS', p.TAILS, p.NEXT) > 0
    and redis.call('EXISTS', p.FRESH, p.AGAIN, p.DELAYED, p.LEASED) == 0 then -- chains that nothing would ever release
    require('queue/losses').add(p, redis.call('HLEN', p.NEXT))
    redis.call('UNLINK', p.TAILS, p.NEXT, p.FOLLOWS)
  end
end

-- new -> ready, delayed or waiting. Returns the sequence if the message belongs in FRESH, where the caller appends it.
function states.store(p, it, usage, by_key)
  local key = by_key and message.key(it.packed) or ''
  local leader = key ~= '' and states.append_to_chain(p, it.seq, key, tail_of(p, key, usage), it.due)
  local offset = it.extras ~= '' and message.has_options(it.extras) and index_options(p, it, leader)
  if leader then
    if message.job_id(it.extras) then
      states.record_leader(p, it.seq, leader)
    end
  elseif it.due > p.now then
    enter_delayed(p, it.seq, it.due)
  elseif offset then
    redis.call('ZADD', p.AGAIN, offset + it.seq, it.seq)
    p:announce()
  else
    return it.seq
  end
end

-- Ready messages

-- ready -> ready: moves a returned message behind all others of its priority. Its score has a fraction, so that it
-- comes before the next new message. A number with an offset has room for fewer digits after the point.
function states.move_to_back(p, seq, offset)
  local newest = offset + (redis.call('HGET', p.COUNTS, 'sequence') or seq)
  local last = redis.call('ZREVRANGEBYSCORE', p.AGAIN, offset + message.LEVEL, newest, 'WITHSCORES', 'LIMIT', 0, 1)[2]
  redis.call('ZADD', p.AGAIN, string.format('%.17g', (last or newest) + (offset == 0 and 1 / 1024 or 1 / 128)), seq)
  redis.call('UNLINK', p.RETURNS) -- all searches start anew, since they may know the message at its old place
  update_lanes(p, {seq})
end

-- ready -> taken, for a message in AGAIN; or waiting -> taken, for one that keeps its place behind a leased leader.
function states.take(p, seq, expires, leader)
  if leader then
    states.record_leader(p, seq, leader)
  else
    redis.call('ZREM', p.AGAIN, seq)
  end
  if expires then
    redis.call('ZREM', p.EXPIRIES, seq)
  end
end

-- taken -> leased
-- messages  tables with seq, delivery, token, first and key, and perhaps lease_end and together (queue/time-limit)
-- are_filed  whether the lanes know of these leases, since they have chosen the messages
function states.lease(p, messages, lease_end, are_filed)
  local metas, ends, seqs = {}, {}, {}
  for i, it in ipairs(messages) do
    metas[2 * i - 1], metas[2 * i] = it.seq, leases.pack(it.delivery, it.token, it.first, p.now_text, it.key)
    ends[2 * i - 1], ends[2 * i], seqs[i] = it.lease_end or lease_end, it.seq, it.seq
    if it.together then
      redis.call('HSET', p.TOGETHER, it.seq, leases.pack_together(it.token, it.together))
    end
  end
  call_with_all('HSET', p.META, metas)
  call_with_all('ZADD', p.LEASED, ends)
  states.add_to_total(p, 'delivered', #seqs)
  if not are_filed then
    update_lanes(p, seqs)
  end
end

-- ready -> leased, for the first messages of FRESH in a partition without lanes.
-- batches  each token, followed by its batch (queue/leases)
-- counts   batched, batch_end and delivered, as they are before
function states.lease_in_batches(p, batches, count, lease_end, counts)
  redis.call('HSET', p.BATCHES, unpack(batches))
  fresh.take_first(p, count)
  redis.call('HSET', p.COUNTS, 'batched', integer(counts.batched + count),
    'delivered', integer(counts.delivered + count),
    'batch_end', counts.batch_end < tonumber(lease_end) and integer(counts.batch_end) or lease_end)
end

-- Makes the end of the next lease notify the waiting consumers.
function states.note_lease_wanted(p)
  redis.call('HSET', p.COUNTS, 'full', '1')
end

-- Chains

-- Makes a new or taken message the last one of the chain of its key. Returns the leader.
-- leader, due  the message behind which it waits and the ms when its delay ends, unless it is the only one
function states.append_to_chain(p, seq, key, leader, due)
  redis.call('HSET', p.TAILS, key, seq)
  p.exists.TAILS = true
  if leader then
    redis.call('HSET', p.NEXT, leader, seq .. ':' .. due)
    if due > p.now then
      redis.call('HSET', p.DUE, seq, due) -- the delay may end while the message waits, and so outside of DELAYED
    end
  end
  return leader
end

-- taken -> waiting, at the end of a chain.
function states.hold_behind(p, seq, key, leader)
  states.append_to_chain(p, seq, key, leader, 0)
  states.record_leader(p, seq, leader)
  resume_expiry(p, seq)
  update_lanes(p, {seq})
end

-- Takes a message out of the middle or the end of its chain. Its value in NEXT, if any, goes to the one before it.
local function leave_chain(p, seq, key, leader, waiting)
  redis.call('ZREM', p.FOLLOWS, seq)
  if waiting then
    redis.call('HDEL', p.NEXT, seq)
    redis.call('HSET', p.NEXT, leader, waiting)
    states.record_leader(p, states.unpack_next(waiting), leader)
  else
    redis.call('HDEL', p.NEXT, leader)
    redis.call('HSET', p.TAILS, key, leader)
  end
end

-- waiting -> ready or delayed, for the message behind one that leaves its chain for good. A delay of the one that
-- leaves has held back the next one too, so this runs while it is still in DUE.
function states.release_next(p, seq, key)
  if key == '' then
    return
  end
  local leader, waiting = leader_of(p, seq), redis.call('HGET', p.NEXT, seq)
  if leader then
    leave_chain(p, seq, key, leader, waiting)
  elseif waiting then
    redis.call('HDEL', p.NEXT, seq)
    local after, due = states.unpack_next(waiting)
    local held_until = redis.call('HGET', p.DUE, seq)
    if held_until and tonumber(held_until) > math.max(due, redis.call('HGET', p.DUE, after) or 0) then
      redis.call('HSET', p.DUE, after, held_until)
    end
    local has_followed = p:has('FOLLOWS') and redis.call('ZREM', p.FOLLOWS, after) == 1
    if has_followed and redis.call('ZSCORE', p.LEASED, after) then
      return
    elseif tonumber(due) > p.now then
      enter_delayed(p, after, due)
    else
      enter_ready(p, after)
    end
  elseif redis.call('HGET', p.TAILS, key) == seq then
    redis.call('HDEL', p.TAILS, key)
  end
end

local function key_if_known(p, seq)
  local packed = texts.head(p, seq)
  local meta = not packed and leases.meta(p, seq)
  return packed and message.key(packed) or meta and meta.key
end

-- Does the same for a message whose text may be lost, and its key with it. Only the end of a chain needs the key.
function states.release_next_of(p, seq)
  local key = key_if_known(p, seq)
  local leader = not key and leader_of(p, seq)
  local key_of_leader = leader and key_if_known(p, leader)
  key = key or key_of_leader and redis.call('HGET', p.TAILS, key_of_leader) == seq and key_of_leader
  if key or redis.call('HEXISTS', p.NEXT, seq) == 1 then
    return states.release_next(p, seq, key)
  elseif leader then
    redis.call('ZREM', p.FOLLOWS, seq)
    redis.call('HDEL', p.NEXT, leader)
  end
  redis.call('SADD', p.LOST_TAILS, seq)
  redis.call('HSET', p.COUNTS, 'lost_tails', '0')
end

-- Takes the messages of LOST_TAILS out of a part of TAILS. Returns whether there is more to do.
function states.remove_lost_tails(p, cursor)
  local AT_ONCE = 1000
  local next_cursor, tails = unpack(redis.call('HSCAN', p.TAILS, cursor, 'COUNT', AT_ONCE))
  for i = 1, #tails, 2 do
    if redis.call('SISMEMBER', p.LOST_TAILS, tails[i + 1]) == 1 then
      redis.call('HDEL', p.TAILS, tails[i])
    end
  end
  if next_cursor ~= '0' then
    redis.call('HSET', p.COUNTS, 'lost_tails', next_cursor)
    return true
  end
  redis.call('UNLINK', p.LOST_TAILS)
  redis.call('HDEL', p.COUNTS, 'lost_tails')
end

-- waiting -> waiting, directly behind an earlier message of its group.
function states.move_ahead(p, seq, key, leader)
  local displaced = redis.call('HGET', p.NEXT, leader)
  if leader_of(p, seq) ~= leader then
    leave_chain(p, seq, key, leader_of(p, seq), redis.call('HGET', p.NEXT, seq))
    redis.call('HSET', p.NEXT, leader, seq .. ':0', seq, displaced)
    redis.call('ZADD', p.FOLLOWS, leader, seq, seq, (states.unpack_next(displaced)))
  end
end

-- ready -> waiting, for the first message of a chain. The taken one behind it becomes the first.
function states.overtake(p, seq, key, first)
  leave_chain(p, seq, key, first, redis.call('HGET', p.NEXT, seq))
  redis.call('HSET', p.NEXT, seq, first .. ':0')
  states.record_leader(p, first, seq)
  redis.call('ZREM', p.AGAIN, first)
  update_lanes(p, {first})
end

-- Leased and delayed messages

-- leased -> leased; also for a message whose lease has ended while its receipt is valid.
function states.extend(p, seq, lease_end)
  if redis.call('ZADD', p.LEASED, lease_end, seq) == 1 then
    redis.call('ZREM', p.AGAIN, seq)
    redis.call('ZREM', p.DELAYED, seq)
    redis.call('ZREM', p.EXPIRIES, seq)
    update_lanes(p, {seq})
  end
end

-- Lets the attempt at a message count from now, with a time limit of its own.
function states.restart_attempt(p, seq, meta)
  meta.last = p.now_text
  states.set_token(p, seq, meta, meta.token)
  redis.call('HDEL', p.TOGETHER, seq)
end

-- Lets the retention of a message count from a later time.
function states.postpone_retention(p, seq, time)
  redis.call('HSET', p.DUE, seq, time)
end

-- Gives the latest delivery of a message another token, or '' so that no receipt is valid.
-- is_excused  whether the delivery does not count for the maximum, although consumers see it
function states.set_token(p, seq, meta, token, is_excused)
  redis.call('HSET', p.META, seq, leases.pack(meta.deliveries, token, meta.first, meta.last, meta.key))
  if is_excused then
    redis.call('HINCRBY', p.EXCUSED, seq, '1')
  end
end

-- leased or delayed -> ready, in its old place.
function states.release(p, seq)
  leave(p, seq)
  enter_ready(p, seq)
end

-- Takes back the latest deliveries of messages that are about to be released.
function states.uncount_deliveries(p, seqs, metas)
  local entries, undelivered = {}, {}
  for i, seq in ipairs(seqs) do
    local meta = metas[seq]
    entries[2 * i - 1], entries[2 * i] = seq, leases.pack(meta.deliveries - 1, '', meta.first, meta.last, meta.key)
    undelivered[#undelivered + 1] = meta.deliveries == 1 and seq or nil
  end
  if texts.drop_errors(p, undelivered) then -- their leases had expired
    call_with_all('HDEL', p.EXCUSED, undelivered)
  end
  call_with_all('HSET', p.META, entries)
end

-- leased -> ready, as if the latest deliveries had not happened, for messages that can return in bulk.
function states.undo_deliveries(p, seqs, metas)
  states.uncount_deliveries(p, seqs, metas)
  local were_leased = call_with_all('ZREM', p.LEASED, seqs)
  for _, seq in ipairs(were_leased < #seqs and seqs or {}) do
    leave(p, seq)
  end
  fresh.add_to_sorted(p, seqs)
  if were_leased > 0 then
    announce_free_lease(p)
  end
  p:announce()
end

-- leased -> ready, as if they had not been delivered, for the messages in batches. The rest of a batch stays a batch.
-- Returns the single leases whose receipts are valid, and their metas, for lifecycle.undo_deliveries.
function states.hand_back(p, runs, tokens)
  for _, token in ipairs(states.can_return_in_bulk(p) and {} or tokens) do
    states.split_batch(p, token)
  end
  local batched, others = take_from_batches(p, runs, tokens)
  if batched[1] then
    redis.call('HINCRBY', p.COUNTS, 'batched', integer(-#batched))
    fresh.add_to_sorted(p, batched)
    announce_free_lease(p)
    p:announce()
  end
  local metas = {}
  return others[1] and accept_receipts(p, others, metas) or {}, metas
end

-- leased -> delayed, or waiting if it is not the first of its chain.
function states.delay(p, seq, due)
  leave(p, seq)
  resume_expiry(p, seq)
  local leader = leader_of(p, seq)
  if leader then
    redis.call('HSET', p.NEXT, leader, string.format('%s:%.0f', seq, due))
    redis.call('HSET', p.DUE, seq, due)
  else
    enter_delayed(p, seq, due)
  end
  update_lanes(p, {seq})
end

-- The end of a message

-- leased -> ended, for the messages whose receipts are valid. Returns those that were in batches. If there are other
-- receipts, it reads the clock, and also returns their messages, their acks, and how many were still leased.
function states.acknowledge(p, runs, tokens)
  local batched, others = take_from_batches(p, runs, tokens)
  if not others[1] then
    return batched
  end
  local valid, keys, acks = accept_receipts(p:read_clock(), others)
  for _, seq in ipairs(valid) do -- first, since a next message may be among these
    if keys[seq] ~= '' and p:has('TAILS') then
      states.release_next(p, seq, keys[seq])
    end
  end
  local were_leased = call_with_all('ZREM', p.LEASED, valid)
  if were_leased < #valid then -- the leases of the others have ended
    call_with_all('ZREM', p.AGAIN, valid)
    call_with_all('ZREM', p.DELAYED, valid)
    call_with_all('ZREM', p.EXPIRIES, valid)
  end
  return batched, valid, acks, were_leased
end

-- Counts the acknowledged messages of batches, and the single ones, of which so many were still leased.
-- counts  begins with the fields batched, acknowledged and full, as they are before
function states.count_acknowledged(p, counts, batched, single, were_leased)
  redis.call('HSET', p.COUNTS, 'batched', integer((counts[1] or 0) - batched),
    'acknowledged', integer((counts[2] or 0) + single + batched))
  if counts[3] and were_leased + batched > 0 then
    announce_free_lease(p)
  end
end

-- any state but dead -> taken, under the conditions of lifecycle.remove.
function states.take_out(p, seq)
  if not leave(p, seq) and redis.call('LINDEX', p.FRESH, '0') == seq then
    fresh.take_first(p, 1)
  end
end

-- any state but dead -> ended: does the same, and takes the message out of its chain.
function states.remove(p, seq)
  states.take_out(p, seq)
  if p:has('TAILS') then
    states.release_next_of(p, seq)
  end
end

function states.cancel_expiry(p, seqs)
  call_with_all('ZREM', p.EXPIRIES, seqs)
end

-- ended -> gone
-- is_plain  whether only the texts and META can know of them
function states.forget(p, seqs, is_plain)
  texts.drop(p, seqs)
  call_with_all('HDEL', p.META, seqs)
  if is_plain then
    return
  end
  call_with_all('HDEL', p.DUE, seqs)
  call_with_all('HDEL', p.TOGETHER, seqs)
  if texts.drop_errors(p, seqs) then
    call_with_all('HDEL', p.EXCUSED, seqs)
  end
  texts.drop_names(p, seqs)
  update_lanes(p, seqs)
end

-- Dead letters

-- leased, delayed or ready -> dead. A message without a text counts as lost instead.
function states.bury(p, seq, meta, reason)
  leave(p, seq)
  texts.drop_names(p, {seq})
  if texts.move_to_letters(p, seq, reason, meta) then
    redis.call('ZADD', p.DEAD, seq, seq)
    p.has_buried = true
  else
    require('queue/losses').add(p, 1)
  end
  states.release_next(p, seq, meta.key)
  redis.call('HDEL', p.META, seq)
  redis.call('HDEL', p.TOGETHER, seq)
  redis.call('HDEL', p.DUE, seq)
  redis.call('HDEL', p.EXCUSED, seq)
  redis.call('ZREM', p.EXPIRIES, seq)
  update_lanes(p, {seq})
end

-- dead -> gone
-- letters  see texts.letter
function states.remove_letters(p, letters)
  call_with_all('ZREM', p.DEAD, texts.drop_letters(p, letters))
end

-- dead -> gone, for dead letters whose texts are lost. Returns their number.
function states.lose_letters(p, seqs)
  if seqs[1] then
    texts.drop_lost_letters(p, seqs)
    require('queue/losses').add(p, call_with_all('ZREM', p.DEAD, seqs))
  end
  return #seqs
end

-- The whole partition

-- any state -> gone, for all messages or all dead letters, or both. Redis frees their memory in the background.
function states.unlink_all(p, of_messages, of_letters)
  if of_messages then
    redis.call('UNLINK', p.FRESH, p.AGAIN, p.DELAYED, p.LEASED, p.META, p.BATCHES, p.TAILS, p.NEXT, p.FOLLOWS, p.DUE,
      p.EXCUSED, p.HAS_OPTIONS, p.EXPIRIES, p.NAMED, p.TOGETHER, p.LOST_TAILS, p.SCHEDULED_RERUNS)
    fresh.remove_parts(p)
    redis.call('HDEL', p.COUNTS, 'batched')
    require('pace/lanes').empty(p)
  end
  if of_letters then
    redis.call('UNLINK', p.DEAD)
  end
  texts.drop_all(p, of_messages, of_letters)
end

-- Does the same, and keeps the counts, given the usage before. Returns how many it has removed.
function states.purge(p, usage, of_messages, of_letters)
  states.unlink_all(p, of_messages, of_letters)
  bytes.subtract_all(p, usage, of_messages, of_letters)
  if of_messages and of_letters and usage.sequence then
    redis.call('HSET', p.COUNTS, 'purged', usage.sequence)
  elseif usage.sequence then
    redis.call('HSET', p.COUNTS, 'untidy', '1')
  end
  return (of_messages and usage.messages or 0) + (of_letters and usage.letters or 0)
end

-- Removes some of the entries that belong to no message. A purge and earlier releases leave such entries. Returns
-- whether there were so many that the field untidy of COUNTS stays, which asks for more.
function states.remove_leftovers(p)
  local MANY = 100
  local is_untidy = texts.drop_leftovers(p) >= MANY
  if not is_untidy then
    redis.call('HDEL', p.COUNTS, 'untidy')
  end
  redis.call('PERSIST', p.DUE) -- release 0.5 lets it expire
  call_with_all('HDEL', p.DUE, texts.leftovers_in(p, p.DUE, true))
  call_with_all('HDEL', p.EXCUSED, texts.leftovers_in(p, p.EXCUSED))
  if bytes.usage(p).messages == 0 then
    redis.call('UNLINK', p.HAS_OPTIONS, p.EXPIRIES)
  end
  return is_untidy
end

return states
