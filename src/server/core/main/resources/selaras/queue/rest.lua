-- A partition rests if it is empty, and both of its samples say so. A sweep would then change nothing but their times.
local bytes = require 'queue/bytes'

local rest = {}

-- The fields of COUNTS that give queue/sweep work in an empty partition.
local WORK = {'job_bytes', 'lanes', 'paged', 'untidy', 'audit', 'lost', 'lost_tails', 'recount', 'remembered',
  'remembered_long'}

local function shows_empty(usage_sample)
  return select(2, bytes.unpack_sample(usage_sample)) == '0'
end

-- key  the partition's COUNTS
function rest.is_resting(key)
  local fields = redis.call('HMGET', key, 'sequence', 'counted_to', 'counted', 'older', 'older_usage', unpack(WORK))
  for i = #fields - #WORK + 1, #fields do
    if fields[i] then
      return false
    end
  end
  local sequence, counted_to, count, older, older_usage = unpack(fields)
  if not sequence then -- it is new, or Redis has lost its counts
    local p = require('queue/partition').open_without_clock({COUNTS = key})
    return redis.call('EXISTS', p.BODY, p.PAGES, p.DEAD) == 0
  end
  return count == '0' and counted_to == sequence and shows_empty(older_usage)
    and select(2, bytes.unpack_sample(older)) == sequence
end

-- Returns whether the sample newer is the last one before a rest.
function rest.has_rested(p, newer)
  local older, older_usage = unpack(redis.call('HMGET', p.COUNTS, 'older', 'older_usage'))
  return shows_empty(older_usage) and select(2, bytes.unpack_sample(older)) == select(2, bytes.unpack_sample(newer))
end

return rest
