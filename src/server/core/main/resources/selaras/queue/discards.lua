-- Counts the messages that a partition or a topic removes although no consumer has handled them, and no caller has
-- asked for it. DiscardCause in Java explains the causes.
--   discarded_<cause>  fields of COUNTS: their number, and the time in ms of the latest one
local discards = {}

local CAUSES = {'ttl', 'retention', 'dropped', 'no_subscription', 'no_queue'}

local function unpack_tally(text)
  return string.match(text or '0 0', '^(%d+) (%d+)$')
end

-- Tells all nodes. For a topic that does not exist, this is the only trace.
-- uncounted  the number of messages that COUNTS does not have
function discards.announce(p, cause, uncounted)
  redis.call('PUBLISH', 'selaras:q:discarded', cause .. ' ' .. uncounted .. ' ' .. string.match(p.COUNTS, '{(.+)}'))
end

-- Only the first discard of each minute is announced.
function discards.add(p, cause, count)
  if count > 0 then
    local total, latest = unpack_tally(redis.call('HGET', p.COUNTS, 'discarded_' .. cause))
    redis.call('HSET', p.COUNTS, 'discarded_' .. cause, string.format('%.0f %s', total + count, p.now_text))
    if math.floor(latest / 60000) ~= math.floor(p.now / 60000) then
      discards.announce(p, cause, 0)
    end
  end
end

-- Returns a table with the members of Discards in Java.
function discards.read(p)
  local fields, tallies = {}, {}
  for i, cause in ipairs(CAUSES) do
    fields[i] = 'discarded_' .. cause
  end
  for i, text in ipairs(redis.call('HMGET', p.COUNTS, unpack(fields))) do
    local total, latest = unpack_tally(text)
    tallies[string.upper(CAUSES[i])] = text and {count = tonumber(total), agoMs = math.max(0, p.now - latest)} or nil
  end
  return {byCause = tallies}
end

return discards
