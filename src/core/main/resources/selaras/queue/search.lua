-- One round of the search for messages that match selectors; see the package selaras.queue.search. It lists the
-- messages that have become ready since the last round of this node, and a page of all ready ones.
--
-- New messages are found by their sequences, and the others in RETURNS. Messages move from FRESH to AGAIN on the way.
-- That changes no order, and lets a consumer take any of them.
-- Uses    queue/listing
-- Calls   pace/sort-in
-- Returns the epoch, sequence and index for the next round; 1 if the search starts anew, with a page from the
--         beginning; 1 if more messages have become ready; the number of messages in AGAIN; the list of those that
--         have become ready; the page; and the score up to which the page is complete, or '' if no message follows
local due_max = ARGV[1] -- the maximum number of due messages to move
local max_deliveries = ARGV[2] -- the deliveries after which a message becomes a dead letter
local after = ARGV[3] -- the score after which the page begins, or -inf; '' for no page
local most = tonumber(ARGV[4]) -- the number of messages after which the page ends
local known_epoch = ARGV[5] -- the first element of RETURNS in the last round, or ''
local sequence = tonumber(ARGV[6]) -- the last sequence that the node has seen
local index = tonumber(ARGV[7]) -- the first index in RETURNS that it has not seen
local new_epoch = ARGV[8] -- a random text
local AT_ONCE = 1000
local EPOCH_MS = 600000 -- so that a message is found in the end even if Redis has lost its latest writes

move_due(LEASED, due_max, max_deliveries)
move_due(DELAYED, due_max, max_deliveries)
local last_text, has_lanes = unpack(redis.call('HMGET', COUNTS, 'sequence', 'lanes'))
if has_lanes then
  sort_in(KEYS, {})
end

local moved, scored = redis.call('LPOP', FRESH, AT_ONCE) or {}, {}
for i, seq in ipairs(moved) do
  scored[2 * i - 1], scored[2 * i] = seq, seq
end
if moved[1] then
  redis.call('ZADD', AGAIN, unpack(scored))
end
local first_fresh = moved[AT_ONCE] and tonumber(redis.call('LINDEX', FRESH, 0) or '')

local epoch = redis.call('LINDEX', RETURNS, 0)
if not epoch then
  epoch = new_epoch
  redis.call('RPUSH', RETURNS, epoch)
  redis.call('PEXPIRE', RETURNS, EPOCH_MS)
end
local length, depth = redis.call('LLEN', RETURNS), redis.call('ZCARD', AGAIN)
local last = tonumber(last_text or 0)
local unseen = last - sequence + length - index
local is_anew = epoch ~= known_epoch or last < sequence or length < index
  or unseen > AT_ONCE and unseen > AT_ONCE + depth + redis.call('LLEN', FRESH) -- a new search reads less
if is_anew then
  sequence, index, after = last, length, '-inf'
end

local arrived, bytes = {}, 0

-- Lists those of the messages that are ready, and returns how many of the messages it has looked at.
local function list_arrived(seqs)
  for i, score in ipairs(seqs[1] and redis.call('ZMSCORE', AGAIN, unpack(seqs)) or {}) do
    if bytes >= LIST_BYTES then
      return i - 1
    end
    bytes = bytes + (score and list_message(arrived, seqs[i], score) or 0)
  end
  return #seqs
end

-- A message in FRESH must not be passed, unless one before it was. In that case no page has come as far as either.
local newest, new = math.min(last, sequence + AT_ONCE), {}
if first_fresh and first_fresh > sequence then
  newest = math.min(newest, first_fresh - 1)
end
for seq = sequence + 1, newest do
  new[#new + 1] = string.format('%.0f', seq)
end
sequence = sequence + list_arrived(new)
if index < length then
  index = index + list_arrived(redis.call('LRANGE', RETURNS, index, index + AT_ONCE - 1))
end

local page, complete_to = {}, nil
if after ~= '' then
  local before = first_fresh and string.format('(%.0f', first_fresh) or '+inf'
  page, complete_to =
    page_of(redis.call('ZRANGEBYSCORE', AGAIN, '(' .. after, before, 'WITHSCORES', 'LIMIT', 0, most + TIES), most)
  complete_to = complete_to or first_fresh and string.format('%.0f', first_fresh - 1)
end
local is_behind = sequence < last or index < length
return {epoch, sequence, index, is_anew and 1 or 0, is_behind and 1 or 0, depth, arrived, page, complete_to or ''}
