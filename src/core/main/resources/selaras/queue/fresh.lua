-- Reads the messages that have been ready since they were produced. It changes no key; queue/states does.
--
-- Redis has to go through a list to take something from its middle. So those of a paged backlog are in several short
-- lists, which follow each other: FRESH, and then the parts. FRESH is empty only if there is no part.
--   PARTS  sorted set: the name of each part, which is also its score. That is the first sequence that it has had
-- A part has the key of FRESH, a colon and its name. The field in_parts of COUNTS is the number of their messages.
local integer = require 'store/integer'

local fresh = {PART_LENGTH = 2000}

function fresh.count_in_parts(p)
  p.in_parts = p.in_parts or tonumber(redis.call('HGET', p.COUNTS, 'in_parts') or 0)
  return p.in_parts
end

function fresh.count(p)
  return redis.call('LLEN', p.FRESH) + fresh.count_in_parts(p)
end

-- Returns the key of a part, or that of FRESH for no name.
function fresh.list(p, name)
  return name and p.FRESH .. ':' .. name or p.FRESH
end

-- Returns the name of the part after another one or after FRESH; or false.
function fresh.next_part(p, name)
  return fresh.count_in_parts(p) > 0
    and redis.call('ZRANGEBYSCORE', p.PARTS, name and '(' .. name or '-inf', '+inf', 'LIMIT', '0', '1')[1] or false
end

-- Returns the name of the part in which a score has its place, or false for FRESH.
function fresh.part_at(p, score)
  return fresh.count_in_parts(p) > 0
    and redis.call('ZREVRANGEBYSCORE', p.PARTS, string.format('%.17g', score), '-inf', 'LIMIT', '0', '1')[1] or false
end

-- Returns how many messages of a list do not come after a score. The list is sorted, so halving finds that.
-- low, high  what that number is known to be at least and at most
function fresh.count_up_to(list, score, low, high)
  while low < high do
    local middle = math.floor((low + high) / 2)
    if tonumber(redis.call('LINDEX', list, integer(middle))) > score then
      high = middle
    else
      low = middle + 1
    end
  end
  return low
end

local function read_from(p, part, skipped, most)
  local seqs = redis.call('LRANGE', fresh.list(p, part), integer(skipped), integer(skipped + most - 1))
  while #seqs < most and fresh.count_in_parts(p) > 0 do
    skipped, part = seqs[1] and 0 or skipped - redis.call('LLEN', fresh.list(p, part)), fresh.next_part(p, part)
    if not part then
      break
    end
    for _, seq in ipairs(redis.call('LRANGE', fresh.list(p, part), skipped, skipped + most - #seqs - 1)) do
      seqs[#seqs + 1] = seq
    end
  end
  return seqs
end

-- Returns the oldest messages after so many others: at most a number that is not 0.
function fresh.oldest(p, skipped, most)
  return read_from(p, false, skipped, most)
end

-- Does the same for the messages that come after a score.
function fresh.after(p, score, most)
  local part = fresh.part_at(p, score)
  local list = fresh.list(p, part)
  return read_from(p, part, fresh.count_up_to(list, score, 0, score > 0 and redis.call('LLEN', list) or 0), most)
end

return fresh
