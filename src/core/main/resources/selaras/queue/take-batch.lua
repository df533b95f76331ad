-- Leases the oldest messages of FRESH, as a batch for each call (batches.lua).
-- Uses    queue/prelude, queue/clock, queue/message

-- Returns two functions. The first takes the place of a token and the most messages for its call. It returns the answer
-- of consume.lua, and the sequences, the number and the size of the messages; or nothing, if the next messages have to
-- be leased one by one. The second writes the changes of all calls, but for those of COUNTS.
-- terms      see consume.lua
-- most       how many messages all calls get at most
-- lease_end  the time in ms as text
local function open_batches(terms, tokens, most, lease_end)
  local seqs = redis.call('LRANGE', FRESH, '0', string.format('%d', most)) -- one more shows whether any is left
  local is_used = seqs[1] and redis.call('HMGET', BATCHES, unpack(tokens))
  local bytes_max, keeps_groups = terms.bytes_max, terms.groups ~= ''
  local batches, taken = {}, 0
  local bodies, all_extras, before, read = nil, nil, 0, 0 -- the values of the messages after before, up to read

  -- Reads more each time, but only about as many as still fit.
  local function read_more(bytes_left, mean_bytes)
    local FIRST, AT_ONCE = 4, 128
    local wanted = math.max(FIRST, terms.first_read, 4 * (read - before))
    local count = math.min(wanted, AT_ONCE, math.ceil(bytes_left / mean_bytes))
    before, read = read, math.min(read + count, most, #seqs)
    bodies = redis.call('HMGET', BODY, unpack(seqs, before + 1, read))
    all_extras = redis.call('HMGET', EXTRAS, unpack(seqs, before + 1, read))
  end

  -- A repeated poll has the token of its first attempt.
  local function is_taken(place)
    for i = 1, #batches, 2 do
      if batches[i] == tokens[place] then
        return true
      end
    end
    return is_used[place]
  end

  local function take(place, max)
    if not seqs[taken + 1] then
      return {'done', 0, 0}, '', 0, 0
    elseif is_taken(place) then
      return nil
    end
    local answer, count, bytes = {'done', 0, 0, tokens[place], '', '1', NOW, '', ''}, 0, 0
    while count < max and bytes < bytes_max and seqs[taken + count + 1] do
      if taken + count == read then
        read_more(bytes_max - bytes, count > 0 and math.max(1, bytes / count) or bodies and #bodies[#bodies] or 1)
      end
      count = count + 1
      local packed, extras = bodies[taken + count - before], all_extras[taken + count - before] or ''
      if not packed or keeps_groups and extras ~= '' and string.find(extras, GROUP_PROPERTY, 1, true) then
        return nil
      end
      answer[6 + 2 * count], answer[7 + 2 * count] = extras, packed
      bytes = bytes + #packed - PACKED_HEAD_BYTES + #extras
    end
    local its = table.concat(seqs, ' ', taken + 1, taken + count)
    taken = taken + count
    answer[1], answer[5] = (seqs[taken + 1] or terms.is_paced) and 'done' or 'emptied', its
    batches[#batches + 1] = tokens[place]
    batches[#batches + 1] = lease_end .. ' ' .. NOW .. ': ' .. its .. ' '
    return answer, its, count, bytes
  end

  local function finish()
    if taken > 0 then
      redis.call('HSET', BATCHES, unpack(batches))
      redis.call('LTRIM', FRESH, string.format('%d', taken), '-1')
    end
  end

  return take, finish
end
