-- Takes the oldest messages of FRESH for a batch (batches.lua).
-- Uses    queue/prelude, queue/clock, queue/message

-- Reads at most max messages, up to the one that reaches bytes_max. It reads more each time, but only about as
-- many as still fit. Returns their sequences, their values in BODY and EXTRAS, and their size; or nothing if a text was
-- lost.
local function read_fresh(max, bytes_max)
  local seqs, bodies, all_extras, bytes = redis.call('LRANGE', FRESH, 0, max - 1), {}, {}, 0
  local count, at_once = 0, 4
  while seqs[count + 1] and bytes < bytes_max do
    local from, to = count + 1, math.min(count + at_once, #seqs)
    local its_bodies = redis.call('HMGET', BODY, unpack(seqs, from, to))
    local its_extras = redis.call('HMGET', EXTRAS, unpack(seqs, from, to))
    for i = 1, to - count do
      local packed, extras = its_bodies[i], its_extras[i] or ''
      if not packed then
        return nil
      elseif bytes < bytes_max then
        count, bytes = count + 1, bytes + #packed - PACKED_HEAD_BYTES + #extras
        bodies[count], all_extras[count] = packed, extras
      end
    end
    at_once = math.max(1, math.min(4 * at_once, 128, math.ceil((bytes_max - bytes) * count / math.max(bytes, 1))))
  end
  return table.concat(seqs, ' ', 1, count), bodies, all_extras, bytes
end

-- Returns the sequences with spaces between them, the values in BODY and EXTRAS, and their size. Returns nothing, and
-- changes nothing, if the next messages have to be leased one by one. The caller has to add them to COUNTS.
-- terms      see consume.lua
-- lease_end  the time in ms as text
local function take_batch(terms, max, token, lease_end)
  local seqs, bodies, all_extras, bytes = read_fresh(max, terms.bytes_max)
  if not seqs or seqs == '' then
    return seqs, bodies, all_extras, bytes
  end
  local has_groups = terms.groups ~= '' and string.find(table.concat(all_extras), GROUP_PROPERTY, 1, true)
  if has_groups or redis.call('HSETNX', BATCHES, token, lease_end .. ' ' .. NOW .. ': ' .. seqs .. ' ') == 0 then
    return nil
  end
  redis.call('LTRIM', FRESH, #bodies, -1)
  return seqs, bodies, all_extras, bytes
end
