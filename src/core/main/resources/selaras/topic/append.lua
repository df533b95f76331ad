-- Appends messages to a topic. A topic without subscriptions accepts messages, and stores none.
-- Uses    topic/prelude, queue/message, queue/start-life, queue/room, queue/mean-size

-- Versions of Redis disagree on how a stream stores a value of these lengths, and abort on each other's files.
-- Such a message gets a second zero as its deliveries. UnportableValues is the counterpart in Java.
local UNPORTABLE_LENGTHS = {[16378] = true, [2097146] = true, [268435450] = true}

-- Returns two functions like those of open_partition (queue/append.lua).
-- limits  those of a topic without such settings. A depth_max of 0 or UNLIMITED overrides the settings
local function open_topic(limits)
  local UNLIMITED = 2147483647
  local sequence, published, largest, is_awake, depth_max, bytes_max, size = unpack(
    redis.call('HMGET', COUNTS, 'sequence', 'published', 'largest', 'awake', 'depth_max', 'bytes_max', 'size'))
  local is_subscribed = redis.call('EXISTS', CURRENT) == 1
  local count, room, appended, bytes = is_subscribed and redis.call('XLEN', LOG), limits.depth_max, 0, 0
  if room > 0 and room < UNLIMITED then
    depth_max, bytes_max = tonumber(depth_max or limits.depth_max), tonumber(bytes_max or limits.bytes_max)
    room = is_subscribed and room_for(count, size, depth_max, bytes_max) or UNLIMITED
  end
  local last = math.max(tonumber(sequence or 0), microseconds)
  local seq, number
  largest = tonumber(largest or 0)

  local function append(random, extras, content, due)
    if appended >= room then
      return nil
    end
    appended = appended + 1
    seq, number = string.format('%.0f', last + appended), string.format('%.0f', (published or 0) + appended)
    if is_subscribed then
      local due_text = due > now and string.format('%.0f', due) or NOW
      local packed = pack_message(random, NOW, content)
      local shown = show_message(seq, '0', '', due_text, extras ~= '' and start_life(extras, now), packed)
      if UNPORTABLE_LENGTHS[#shown] then
        shown = seq .. ':0' .. string.sub(shown, #seq + 2)
      end
      redis.call('XADD', LOG, seq .. '-0', 'n', number, 'm', shown)
      largest, bytes = math.max(largest, #shown), bytes + OVERHEAD + #shown
    end
    return seq .. '-' .. random
  end

  local function finish()
    if seq and is_subscribed then
      redis.call('HSET', COUNTS, 'sequence', seq, 'published', number, 'largest', largest, 'awake', '1',
        'size', mean_size(count, size, appended, bytes))
      if not is_awake then
        redis.call('PUBLISH', 'selaras:q:published', string.match(LOG, '{(.+)/'))
      end
    elseif seq and sequence then
      redis.call('HSET', COUNTS, 'sequence', seq, 'published', number)
    end
  end

  return append, finish
end
