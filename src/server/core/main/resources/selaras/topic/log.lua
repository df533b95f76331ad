-- The log of a topic, and the positions of its subscriptions. A topic is a hidden queue with one partition, and uses
-- five of its keys in its own way:
--   LOG            stream: the messages that some subscription has not passed yet, unless sift.lua has removed them.
--                  The id of an entry is the sequence of the message. Its values are its number and the message as
--                  message.lua shows it, with the time when its delay ends in place of the first delivery
--   SUBSCRIPTIONS  hash: id -> definition, which never changes; a changed subscription is a new one
--   CURRENT        hash: queue -> id of its subscription, unless that has ended
--   POSITIONS      hash: id -> <sequence> <number> <last number> <state> <queue>. Sequence and number are those of the
--                  last message that the subscription has passed. The last number is - until the subscription ends
--   COUNTS         hash with these fields:
--                  definition, depth_max, bytes_max: the settings; the definition is missing if the topic is deleted
--                  implicit: set if the topic was created by a subscription, and never defined
--                  size: the bytes of the messages in LOG, divided by their number
--                  quiet, older_usage, newer_usage: see queue/partition
--                  sequence, published: the sequence and the number of the latest message
--                  base: the sequence when the topic was created, before which no deduplication id counts
--                  largest: the size of the largest message since LOG was empty
--                  lost, loss_report: see queue/losses
--                  discarded_<cause>: see queue/discards
--                  awake: set from a notification until the forwarder finds nothing to do
-- Numbers count the messages from 1. Sequences are the time in microseconds, or more. So they also grow if the topic
-- is created again, or if Redis loses its latest writes, and no queue takes a new message for one that it has had.
local message = require 'queue/message'

local log = {}

-- Returns the partition of a topic, with the number of its latest message as published.
function log.open(args)
  local p = require('queue/partition').open(args)
  local published, lost = unpack(redis.call('HMGET', p.COUNTS, 'published', 'lost'))
  p.published, p.has_losses = tonumber(published or 0), lost
  return p
end

-- Returns the sequence after which the next message comes, given the field sequence.
function log.last_sequence(p, sequence)
  return math.max(tonumber(sequence or 0), p.time[1] * 1000000 + p.time[2])
end

function log.start_sequence(p)
  local base = string.format('%.0f', log.last_sequence(p, redis.call('HGET', p.COUNTS, 'sequence')))
  redis.call('HSET', p.COUNTS, 'sequence', base, 'base', base)
end

function log.wake_forwarder(p)
  redis.call('PUBLISH', 'selaras:q:published', string.match(p.LOG, '{(.+)/'))
end

-- Returns the field size, after so many messages and bytes were added to count others. Both may be negative.
local function mean_size(count, size, added, bytes)
  return math.max(message.OVERHEAD, size and (count * size + bytes) / (count + added) or bytes / added)
end

-- Records the sequence and the number of the latest message.
-- count, size, added, bytes  see mean_size; missing if the messages were not stored
function log.count_published(p, seq, number, largest, count, size, added, bytes)
  if count then
    redis.call('HSET', p.COUNTS, 'sequence', seq, 'published', number, 'largest', largest, 'awake', '1',
      'size', mean_size(count, size, added, bytes))
  else
    redis.call('HSET', p.COUNTS, 'sequence', seq, 'published', number)
  end
end

-- Takes entries out of the field size, before they are removed from LOG. Returns their bytes.
function log.subtract(p, entries)
  local count, bytes = redis.call('XLEN', p.LOG), 0
  for _, entry in ipairs(entries) do
    bytes = bytes + message.OVERHEAD + #entry[2][4]
  end
  if entries[1] and #entries < count then
    redis.call('HSET', p.COUNTS, 'size', mean_size(count, redis.call('HGET', p.COUNTS, 'size'), -#entries, -bytes))
  end
  return bytes
end

-- Returns how many messages are surely within a number of bytes, but at least one.
function log.fitting(p, most, bytes_max)
  return math.max(1, math.min(most, math.floor(bytes_max / (redis.call('HGET', p.COUNTS, 'largest') or 1))))
end

-- Returns a list with the number and the text of at most so many messages after a sequence, and their size.
function log.read(p, after, count)
  local messages, bytes = {}, 0
  for i, entry in ipairs(redis.call('XRANGE', p.LOG, after .. '-1', '+', 'COUNT', count)) do
    messages[2 * i - 1], messages[2 * i], bytes = entry[2][2], entry[2][4], bytes + #entry[2][4]
  end
  return messages, bytes
end

-- Returns for how many more messages a topic has room.
-- count   the number of its messages, or false if it has no subscription
-- limits  those of a topic without such settings (queue/append). A depth_max of 0 or UNLIMITED overrides the settings
function log.room(p, count, limits)
  local UNLIMITED = 2147483647
  if limits.depth_max == 0 or limits.depth_max == UNLIMITED or not count then
    return limits.depth_max == 0 and 0 or UNLIMITED
  end
  local size, depth_max, bytes_max = unpack(redis.call('HMGET', p.COUNTS, 'size', 'depth_max', 'bytes_max'))
  depth_max, bytes_max = tonumber(depth_max or limits.depth_max), tonumber(bytes_max or limits.bytes_max)
  return require('queue/bytes').room(count, math.floor(count * (size or 0) + 0.5), depth_max, bytes_max)
end

local function unpack_position(id, text)
  local seq, number, last, state, queue = string.match(text, '^(%d+) (%d+) (%S+) (%l+) (.*)$')
  return {id = id, seq = seq, number = tonumber(number), last = tonumber(last), state = state, queue = queue}
end

function log.position(p, id)
  local text = id and redis.call('HGET', p.POSITIONS, id)
  return text and unpack_position(id, text)
end

function log.current(p, queue)
  return log.position(p, redis.call('HGET', p.CURRENT, queue))
end

function log.all_positions(p)
  local texts, all = redis.call('HGETALL', p.POSITIONS), {}
  for i = 1, #texts, 2 do
    all[#all + 1] = unpack_position(texts[i], texts[i + 1])
  end
  return all
end

-- Writes a position, or removes the subscription if it has ended and passed its last message.
function log.write_position(p, it)
  if it.last and it.number >= it.last then
    redis.call('HDEL', p.POSITIONS, it.id)
    redis.call('HDEL', p.SUBSCRIPTIONS, it.id)
  else
    local last = it.last and string.format('%.0f', it.last) or '-'
    local text = string.format('%s %.0f %s %s %s', it.seq, it.number, last, it.state, it.queue)
    redis.call('HSET', p.POSITIONS, it.id, text)
  end
end

-- Ends a subscription. It still gets the messages that were published until now.
function log.end_subscription(p, it)
  redis.call('HDEL', p.CURRENT, it.queue)
  it.last = it.last or p.published
  log.write_position(p, it)
end

-- Removes the messages up to a sequence. If they are too many to be read for their sizes in one call, it wakes the
-- forwarder, whose next call goes on.
local function remove_up_to(p, seq)
  local PAGE, PAGE_BYTES = 1000, 4000000
  local page, entries_left, bytes_left = log.fitting(p, PAGE, PAGE_BYTES), 16 * PAGE, 8 * PAGE_BYTES
  while entries_left > 0 and bytes_left > 0 do
    local entries = redis.call('XRANGE', p.LOG, '-', seq .. '-0', 'COUNT', page)
    entries_left, bytes_left = entries_left - page, bytes_left - log.subtract(p, entries)
    redis.call('XTRIM', p.LOG, 'MAXLEN', redis.call('XLEN', p.LOG) - #entries)
    if #entries < page then
      return
    end
  end
  log.wake_forwarder(p)
end

-- Removes the messages that all subscriptions have passed, and what is left of a deleted topic after the last of them.
-- Returns whether the topic still has keys.
function log.trim(p, positions)
  local oldest
  for _, it in ipairs(positions) do
    if it.number < (it.last or p.published) and (not oldest or it.number < oldest.number) then
      oldest = it
    end
  end
  if oldest then
    remove_up_to(p, oldest.seq)
  elseif redis.call('UNLINK', p.LOG) == 1 then
    redis.call('HDEL', p.COUNTS, 'largest')
  end
  if positions[1] or redis.call('HEXISTS', p.COUNTS, 'definition') == 1 then
    return true
  end
  redis.call('DEL', p.COUNTS)
  return false
end

return log
