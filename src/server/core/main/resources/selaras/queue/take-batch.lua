-- Chooses the oldest messages of FRESH, as a batch for each call (queue/leases).
local fresh = require 'queue/fresh'
local leases = require 'queue/leases'
local message = require 'queue/message'
local texts = require 'queue/texts'

-- Returns a function, and the list of batches that it fills for states.lease_in_batches. The function takes the place
-- of a token and the most messages for its call. It returns the answer of queue/consume, and the sequences, the number
-- and the size of the messages; or nothing, if the next messages have to be leased one by one.
-- args, plan  see queue/consume
-- most           how many messages all calls get at most
return function(p, args, plan, tokens, most)
  local seqs = fresh.oldest(p, 0, most + 1) -- one more shows whether any is left
  local is_used = seqs[1] and redis.call('HMGET', p.BATCHES, unpack(tokens))
  local bytes_max, batches, taken = math.min(args.bytes_max, plan.bytes_reserved), {}, 0
  local bodies, all_extras, before, read = nil, nil, 0, 0 -- the texts of the messages after before, up to read

  -- Reads more each time, but only about as many as still fit.
  local function read_more(bytes_left, mean_bytes)
    local FIRST, AT_ONCE = 4, 128
    local wanted = math.max(FIRST, plan.first_read, 4 * (read - before))
    local count = math.min(wanted, AT_ONCE, math.ceil(bytes_left / mean_bytes))
    before, read = read, math.min(read + count, most, #seqs)
    bodies, all_extras = texts.get_residents(p, seqs, before + 1, read)
  end

  local function take(place, max)
    if not seqs[taken + 1] then
      return {'done', 0, 0}, '', 0, 0
    end
    local token = tokens[place]
    for i = 1, #batches, 2 do -- a repeated poll has the token of its first attempt
      is_used[place] = is_used[place] or batches[i] == token
    end
    if is_used[place] then
      return nil
    end
    local answer, count, bytes = {'done', 0, 0, token, '', '1', p.now_text, '', ''}, 0, 0
    local reference_to
    while count < max and bytes < bytes_max and seqs[taken + count + 1] do
      if taken + count == read then
        read_more(bytes_max - bytes, math.max(1, count > 0 and bytes / count or #(bodies and bodies[#bodies] or '')))
      end
      count = count + 1
      local packed, extras = bodies[taken + count - before], all_extras[taken + count - before]
      local size = packed and #packed - message.HEAD_BYTES + (extras and #extras or 0)
      if not packed and (reference_to or p:has('PAGES')) then
        reference_to = reference_to or require('pages/admission').references(p, args)
        packed, extras, size = '', reference_to(seqs[taken + count])
      end
      if not size or extras and args.groups and message.is_in_group(extras) then
        return nil
      elseif bytes + size > plan.bytes_reserved and count == 1 then
        return {'needs ' .. size, 0, 0}, '', 0, 0
      elseif bytes + size > plan.bytes_reserved then
        count = count - 1
        break
      end
      answer[6 + 2 * count], answer[7 + 2 * count], bytes = extras or '', packed, bytes + size
    end
    local its = table.concat(seqs, ' ', taken + 1, taken + count)
    taken = taken + count
    answer[1], answer[5] = (seqs[taken + 1] or plan.is_paced) and 'done' or 'emptied', its
    batches[#batches + 1], batches[#batches + 2] = token, leases.pack_batch(plan.lease_end, p.now_text, its)
    return answer, its, count, bytes
  end

  return take, batches
end
