-- Appends new messages to a partition of a queue.
-- Uses    queue/placing, queue/start-life, queue/room, queue/mean-size
-- Calls   pace/take-names, pace/sort-in

-- Returns two functions. The first takes the random part of an id, extras or '', a content (message.lua) and the time
-- in ms when the delay ends. It returns the id of the message, or nil if the partition is full. The second writes all
-- of these messages at once.
-- limits    depth_max: the maximum number of messages; bytes_max: the limit in bytes, or 0; by_key: whether the queue
--           is ordered by key; only_if_used: whether a partition that is new or was removed counts as full
-- expected  how many messages are appended at most
local function open_partition(limits, expected)
  local stored, by_key = redis.call('HLEN', BODY), limits.by_key
  local count = stored + redis.call('ZCARD', DEAD)
  local last, size, has_lanes = unpack(redis.call('HMGET', COUNTS, 'sequence', 'size', 'lanes'))
  local room, bytes = room_for(count, size, limits.depth_max, limits.bytes_max), 0
  if limits.only_if_used and not size then
    room = 0
  end
  local usual, is_mixed = count > 0 and tonumber(size or ''), false
  if by_key and stored == 0 then
    redis.call('DEL', TAILS, NEXT) -- these exist only if texts were lost; no message must wait for a lost one
  end
  local bodies, all_extras, fresh, names = {}, {}, {}, {}
  local appended, with_extras, ready = 0, 0, 0
  local latest -- the id of the latest message
  local base, digits -- the sequence before the new ones, and their format

  local function append(random, extras, content, due)
    if appended >= room then
      return nil
    end
    if not base then
      base = tonumber(last or count_new(0))
      digits = base + expected < 2^31 and '%d' or '%.0f' -- %d is faster, but may have only 32 bits
    end
    appended = appended + 1
    local seq, packed = string.format(digits, base + appended), pack_message(random, NOW, content)
    local with_terms = extras ~= '' and has_terms(extras)
    extras = with_terms and start_life(extras, now) or extras
    local name = with_terms and name_in(extras)
    if name then
      names[#names + 1], names[#names + 2] = seq, name
    end
    bodies[2 * appended - 1], bodies[2 * appended] = seq, packed
    if extras ~= '' then
      with_extras = with_extras + 1
      all_extras[2 * with_extras - 1], all_extras[2 * with_extras] = seq, extras
    end
    local own = OVERHEAD + #packed + #extras
    bytes, usual = bytes + own, usual or own
    is_mixed = is_mixed or own > usual * 1.25 or own < usual * 0.75
    if not (with_terms and places_by_terms(seq, packed, extras, due, by_key) or by_key and waits(seq, packed, due)) then
      if due > now then
        redis.call('ZADD', DELAYED, due, seq)
      else
        ready = ready + 1
        fresh[ready] = seq
      end
    end
    last, latest = seq, seq .. '-' .. random
    return latest
  end

  local function finish()
    if appended == 0 then
      return
    end
    local mean = mean_size(count, size, appended, bytes)
    if is_mixed or count == 0 then
      redis.call('HSET', COUNTS, 'sequence', last, 'size', mean, 'mixed', is_mixed and '1' or '0')
    else
      redis.call('HSET', COUNTS, 'sequence', last, 'size', mean)
    end
    call_with_all('HSET', BODY, bodies)
    call_with_all('HSET', EXTRAS, all_extras)
    if ready > 0 then
      call_with_all('RPUSH', FRESH, fresh)
      announce(latest)
    end
    if names[1] then
      take_names(KEYS, names)
    end
    if has_lanes then
      sort_in(KEYS, {})
    end
  end

  return append, finish
end
