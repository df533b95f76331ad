-- Appends messages to a topic. A topic without subscriptions accepts messages, and stores none.
local log = require 'topic/log'
local message = require 'queue/message'

-- Versions of Redis disagree on how a stream stores a value of these lengths, and abort on each other's files.
-- Such a message gets a second zero as its deliveries. UnportableValues is the counterpart in Java.
local UNPORTABLE_LENGTHS = {[16378] = true, [2097146] = true, [268435450] = true}

-- A topic has no housekeeping, but it grows only here.
local function sample_if_due(p, latest, count, size)
  local bytes = require 'queue/bytes'
  if not latest or bytes.age_of_sample(p, latest) >= bytes.SAMPLE_MS then
    bytes.sample(p, count, count * (size or 0), count * (size or 0))
  end
end

-- Returns the same three values as queue/append.
return function(p, limits)
  local sequence, published, largest, is_awake, size, sample =
    unpack(redis.call('HMGET', p.COUNTS, 'sequence', 'published', 'largest', 'awake', 'size', 'newer_usage'))
  local is_subscribed = redis.call('EXISTS', p.CURRENT) == 1
  local count = is_subscribed and redis.call('XLEN', p.LOG)
  local room, last = log.room(p, count, limits), log.last_sequence(p, sequence)
  local appended, bytes, seq, number = 0, 0, nil, nil
  largest = tonumber(largest or 0)

  local function append(random, extras, content, due)
    if appended >= room then
      return nil
    end
    appended = appended + 1
    seq, number = string.format('%.0f', last + appended), string.format('%.0f', (published or 0) + appended)
    if is_subscribed then
      local due_text = due > p.now and string.format('%.0f', due) or p.now_text
      local packed = message.pack(random, p.now_text, content)
      local shown = message.show(seq, '0', due_text, extras ~= '' and message.with_expiry(extras, p.now), packed)
      if UNPORTABLE_LENGTHS[#shown] then
        shown = seq .. ':0' .. string.sub(shown, #seq + 2)
      end
      redis.call('XADD', p.LOG, seq .. '-0', 'n', number, 'm', shown)
      largest, bytes = math.max(largest, #shown), bytes + message.OVERHEAD + #shown
    end
    return seq .. '-' .. random
  end

  local function finish()
    if seq and is_subscribed then
      log.count_published(p, seq, number, largest, count, size, appended, bytes)
      sample_if_due(p, sample, count, size)
      if limits.sender then -- the messages of topics count towards no limit of the cluster
        require('queue/charges').add(p, limits.sender, 0, count * (size or 0), 0, bytes)
      end
      if not is_awake then
        log.wake_forwarder(p)
      end
    elseif seq and sequence then
      log.count_published(p, seq, number)
      require('queue/discards').add(p, 'no_subscription', appended)
    elseif seq then
      require('queue/discards').announce(p, 'no_subscription', appended)
    end
  end

  return append, finish, room
end
