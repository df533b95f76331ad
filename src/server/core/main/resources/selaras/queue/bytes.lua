-- Counts the messages and the bytes of a partition, in these fields of COUNTS:
--   sequence                  the last sequence number
--   base                      the sequence number before the first message, if the queue was deleted before
--   bytes, counted            the size and the number of its messages and dead letters
--   dead_bytes, dead_counted  those of the dead letters alone
--   counted_to                the last sequence that this module has seen
--   size                      the mean size; mixed is 1. Release 0.5 estimates the bytes by these two
--   recount                   while a recount runs: <the last sequence at its start> <messages or letters> <cursor>
-- COUNTED is the set of the sequences that a running recount has found.
--
-- A node of release 0.5 changes a partition without counting. That shows: after it has stored a message, counted_to is
-- not the last sequence, and after it has removed or buried one, a number is wrong. The partition is then counted anew,
-- a part at a time. Until that ends, its bytes are estimated as the number of its messages times their mean size.
local integer = require 'store/integer'
local message = require 'queue/message'

local bytes = {SAMPLE_MS = 10000, RECOUNT_MESSAGES = 1000}
local RECOUNT_BYTES = 4000000 -- with RECOUNT_MESSAGES, how much one step of a recount reads
local GROWTH_STEP, GROWTH_STEPS_PER_SHARE = 2000000, 16

local function mean(size, count)
  return integer(math.max(message.OVERHEAD, math.floor(size / count)))
end

-- Returns the number of messages whose texts are in Redis, without dead letters.
function bytes.count_residents(p)
  return redis.call('HLEN', p.BODY)
end

-- Returns the number of errors, and their size. Release 0.6 has not counted its own.
function bytes.count_errors(p)
  local count = redis.call('HLEN', p.ERRORS)
  return count, count > 0 and math.max(0, redis.call('HGET', p.COUNTS, 'error_bytes') or 0) or 0
end

-- Returns a table with the numbers of messages and of letters, their sum as count, their bytes, and whether these are
-- exact; and in resident_bytes those that are not in pages. Since every writer needs them too, it also has the fields
-- sequence, size, lanes, paged, job_bytes and lost_tails of COUNTS.
function bytes.usage(p)
  local messages, letters = bytes.count_residents(p), redis.call('ZCARD', p.DEAD)
  local sequence, size, lanes, counted_bytes, counted, counted_to, recount, paged, in_parts, paged_bytes, dead_paged,
    job_bytes, lost_tails = unpack(redis.call('HMGET', p.COUNTS, 'sequence', 'size', 'lanes', 'bytes', 'counted',
      'counted_to', 'recount', 'paged', 'in_parts', 'paged_bytes', 'paged_dead_bytes', 'job_bytes', 'lost_tails'))
  p.in_parts = tonumber(in_parts or 0)
  messages = messages + (paged or 0)
  local count, is_tracked = messages + letters, counted_to and counted_to == sequence
  counted_bytes, counted = tonumber(counted_bytes), tonumber(counted)
  local is_exact = is_tracked and not recount and counted == count and (count > 0 or counted_bytes == 0)
  local all_bytes = is_exact and counted_bytes or count * (size or 0)
  return {
    messages = messages, letters = letters, count = count, bytes = all_bytes,
    resident_bytes = paged and math.max(0, all_bytes - paged_bytes - (dead_paged or 0)) or all_bytes,
    is_exact = is_exact, is_tracked = is_tracked, counted_bytes = counted_bytes, counted = counted, recount = recount,
    sequence = sequence, size = size, lanes = lanes, paged = paged, job_bytes = tonumber(job_bytes or 0),
    lost_tails = lost_tails
  }
end

-- The catalog of pages has exact sums of its own, so a recount begins with those.
local function start_at_zero(p, sequence, is_paged)
  local count, size, dead, dead_size =
    unpack(is_paged and redis.call('HMGET', p.COUNTS, 'paged', 'paged_bytes', 'paged_dead', 'paged_dead_bytes') or {})
  redis.call('HSET', p.COUNTS, 'bytes', integer((size or 0) + (dead_size or 0)),
    'counted', integer((count or 0) + (dead or 0)), 'dead_bytes', dead_size or '0', 'dead_counted', dead or '0',
    'counted_to', sequence, 'mixed', '1')
  redis.call('HDEL', p.COUNTS, 'recount')
  redis.call('UNLINK', p.COUNTED)
end

-- Returns whether a message or dead letter is in the sums, given the field recount.
local function is_counted(p, seq, recount)
  return not recount or tonumber(seq) > tonumber(string.match(recount, '^%d+'))
    or redis.call('SISMEMBER', p.COUNTED, seq) == 1
end

-- Tells a running recount that it has counted these messages already, since they were paged when it began.
function bytes.leave_page(p, seqs)
  if redis.call('HEXISTS', p.COUNTS, 'recount') == 1 then
    require('store/call-with-all')('SADD', p.COUNTED, seqs)
  end
end

-- whose  '' for the sums of all, or 'dead_' for those of the dead letters
local function add_to_sums(p, whose, size, count)
  redis.call('HINCRBY', p.COUNTS, whose .. 'bytes', integer(size))
  redis.call('HINCRBY', p.COUNTS, whose .. 'counted', count)
end

-- Starts the sequence numbers of a partition that has none, and returns the one before its first message. After a
-- deletion of the queue, they continue from the last one before it. If only the counter was lost, they continue from
-- the time in ms, which is greater than any earlier number: else an old receipt could acknowledge another message.
function bytes.start_sequence(p)
  require('queue/fresh').recount_parts(p)
  local has_messages =
    redis.call('EXISTS', p.FRESH, p.AGAIN, p.LEASED, p.DELAYED, p.BODY, p.PAGES, p.META, p.DEAD) > 0
  local base = has_messages and p.now_text or redis.call('GET', p.GONE)
  redis.call('HSET', p.COUNTS, 'sequence', base or '0')
  if base then
    redis.call('HSET', p.COUNTS, 'base', base)
  end
  return base or '0'
end

-- Does the same at once if there are ready messages, which else would wait for the next send.
function bytes.mend_lost_counts(p)
  if redis.call('HEXISTS', p.COUNTS, 'sequence') == 0 and redis.call('EXISTS', p.FRESH, p.PARTS, p.AGAIN) > 0 then
    bytes.start_sequence(p)
  end
end

-- Counts new messages, and records the sequence of the last one.
-- usage  with the field share, if the partition has a share of the memory, and sender, if that has one
function bytes.add(p, usage, count, size, last)
  if usage.sender then
    require('queue/charges').add(p, usage.sender, usage.count, usage.bytes, count, size)
  end
  local mean_size = mean(usage.bytes + size, usage.count + count)
  local step = math.min(GROWTH_STEP, (usage.share or math.huge) / GROWTH_STEPS_PER_SHARE)
  if usage.resident_bytes % step + size >= step then -- the pager would look too late for a fast sender
    redis.call('PUBLISH', 'selaras:q:grown', string.match(p.prefix, '{(.+)}'))
  end
  if usage.count == 0 and not usage.is_exact then
    start_at_zero(p, last)
  elseif usage.is_tracked then
    size, count = usage.counted_bytes + size, usage.counted + count
  else
    redis.call('HSET', p.COUNTS, 'sequence', last, 'size', mean_size, 'mixed', '1')
    return
  end
  redis.call('HSET', p.COUNTS, 'sequence', last, 'size', mean_size, 'bytes', integer(size), 'counted', integer(count),
    'counted_to', last)
end

-- Takes messages or dead letters out of the count, before they are removed.
function bytes.subtract(p, seqs, sizes, are_letters)
  local sequence, counted_to, counted_bytes, counted, recount, mean_size =
    unpack(redis.call('HMGET', p.COUNTS, 'sequence', 'counted_to', 'bytes', 'counted', 'recount', 'size'))
  local is_tracked, all, size, count = counted_to and counted_to == sequence, 0, 0, 0
  for i, seq in ipairs(seqs) do
    all = all + sizes[i]
    if is_tracked and is_counted(p, seq, recount) then
      size, count = size + sizes[i], count + 1
    end
  end
  -- The sums still hold what release 0.5 has removed. It has then changed the mean, which is the better guess.
  local is_mean_of_sums = is_tracked and not recount and counted ~= '0' and mean_size == mean(counted_bytes, counted)
  if not is_mean_of_sums then
    local usage = bytes.usage(p)
    if usage.count > #seqs and usage.size then
      redis.call('HSET', p.COUNTS, 'size', mean(usage.bytes - all, usage.count - #seqs))
    end
  end
  if count == 0 then
    return
  end
  counted_bytes, counted = counted_bytes - size, counted - count
  if counted > 0 and is_mean_of_sums then
    redis.call('HSET', p.COUNTS, 'bytes', integer(counted_bytes), 'counted', integer(counted),
      'size', mean(counted_bytes, counted))
  else
    redis.call('HSET', p.COUNTS, 'bytes', integer(counted_bytes), 'counted', integer(counted))
  end
  if are_letters then
    add_to_sums(p, 'dead_', -size, -count)
  end
end

local function add_if_counted(p, seq, whose, size, count)
  local counted_to, recount = unpack(redis.call('HMGET', p.COUNTS, 'counted_to', 'recount'))
  if counted_to and is_counted(p, seq, recount) then
    add_to_sums(p, whose, size, count)
  end
end

function bytes.shrink(p, seq, by, is_letter)
  add_if_counted(p, seq, '', -by, 0)
  if is_letter then
    add_if_counted(p, seq, 'dead_', -by, 0)
  end
end

function bytes.move_to_letters(p, seq, size)
  add_if_counted(p, seq, 'dead_', size, 1)
end

local function is_all_exact(p, usage)
  return usage.is_exact and tonumber(redis.call('HGET', p.COUNTS, 'dead_counted')) == usage.letters
end

-- Adds a page of the messages or dead letters up to a sequence. Returns the next cursor, and how much it has read.
local function add_page(p, last, of_letters, cursor, wanted)
  local next_cursor, fields = unpack(redis.call('HSCAN', of_letters and p.LETTERS or p.BODY, cursor, 'COUNT', wanted))
  local read, size, count = 0, 0, 0
  for i = 1, #fields, 2 do
    local seq, stored = fields[i], fields[i + 1]
    local length = #stored - (of_letters and select(6, message.unpack_letter(stored)) - 1 or 0)
    if length > 0 then -- else its text is in a page
      local its_size = message.size(length, redis.call('HGET', p.EXTRAS, seq))
      read = read + its_size
      if tonumber(seq) <= tonumber(last) and redis.call('SADD', p.COUNTED, seq) == 1 then
        size, count = size + its_size, count + 1
      end
    end
  end
  add_to_sums(p, '', size, count)
  if of_letters then
    add_to_sums(p, 'dead_', size, count)
  end
  return next_cursor, read
end

-- Does a step of a recount, unless the count is exact. Messages come before dead letters, so that none is missed that
-- is buried meanwhile. Returns whether a recount that had begun before has more to do.
function bytes.recount(p)
  local COUNTED_MS = 86400000 -- release 0.5 would not remove that key with its queue
  local usage = bytes.usage(p)
  if not usage.sequence or is_all_exact(p, usage) then
    return false
  end
  local last, part, cursor = string.match(usage.is_tracked and usage.recount or '', '^(%d+) (%l+) (%d+)$')
  local had_begun = last ~= nil
  if not had_begun then
    last, part, cursor = usage.sequence, 'messages', '0'
    start_at_zero(p, last, usage.paged)
  end
  local page = math.ceil(math.min(100, RECOUNT_BYTES / 4 / (usage.size or message.OVERHEAD)))
  local messages_left, bytes_left = bytes.RECOUNT_MESSAGES + 2 * page, RECOUNT_BYTES
  while part and messages_left > 0 and bytes_left > 0 do
    local read
    cursor, read = add_page(p, last, part == 'letters', cursor, page)
    messages_left, bytes_left = messages_left - page, bytes_left - read
    if cursor == '0' then
      part = part == 'messages' and 'letters'
    end
  end
  if part then
    redis.call('HSET', p.COUNTS, 'recount', last .. ' ' .. part .. ' ' .. cursor)
    require('store/lifetimes').keep_for(p.COUNTED, COUNTED_MS)
    return had_begun
  end
  redis.call('HDEL', p.COUNTS, 'recount')
  redis.call('UNLINK', p.COUNTED)
  usage = bytes.usage(p)
  if usage.is_exact and usage.count > 0 then
    redis.call('HSET', p.COUNTS, 'size', mean(usage.bytes, usage.count))
  end
  return false
end

-- Takes all messages or dead letters, or both, out of the count, after they were removed.
-- before  the usage before that
function bytes.subtract_all(p, before, of_messages, of_letters)
  local dead_bytes, dead = unpack(redis.call('HMGET', p.COUNTS, 'dead_bytes', 'dead_counted'))
  if before.is_exact and tonumber(dead) == before.letters then
    local size = (of_messages and 0 or before.bytes - dead_bytes) + (of_letters and 0 or dead_bytes)
    local count = (of_messages and 0 or before.messages) + (of_letters and 0 or before.letters)
    redis.call('HSET', p.COUNTS, 'bytes', integer(size), 'counted', integer(count),
      'size', count > 0 and mean(size, count) or message.OVERHEAD,
      'dead_bytes', of_letters and '0' or dead_bytes, 'dead_counted', of_letters and '0' or dead)
  else
    redis.call('HDEL', p.COUNTS, 'counted_to')
    bytes.recount(p)
  end
end

-- A sample is the time and three numbers.
function bytes.pack_sample(p, ...)
  return string.format('%s:%.0f:%.0f:%.0f', p.now_text, ...)
end

function bytes.unpack_sample(sample)
  return string.match(sample or '', '^(%d+):(%d+):(%d+):(%d+)$')
end

function bytes.age_of_sample(p, sample)
  return p.now - string.match(sample, '^%d+')
end

-- Returns the sample as if it were one interval old, so that a long rest (queue/rest) does not dilute the rates.
function bytes.redate_sample(p, sample)
  return (string.gsub(sample, '^%d+', integer(p.now - bytes.SAMPLE_MS)))
end

-- Keeps the time and what a partition or topic holds, from which queue/usage computes its growth.
-- lasting  see pages/memory
function bytes.sample(p, count, size, lasting, has_rested)
  local previous = redis.call('HGET', p.COUNTS, 'newer_usage') or ''
  redis.call('HSET', p.COUNTS, 'older_usage', has_rested and bytes.redate_sample(p, previous) or previous,
    'newer_usage', bytes.pack_sample(p, count, size, lasting))
end

-- Returns for how many more messages there is room. While the bytes are below their limit, only the depth counts.
-- bytes_max  0 for no limit
function bytes.room(count, size, depth_max, bytes_max)
  return bytes_max > 0 and size >= bytes_max and math.min(0, depth_max - count) or depth_max - count
end

return bytes
