-- Finds the runs of a schedule that are open again after a rerun or a redrive, for skip_while_open.
--   SCHEDULED_RERUNS  sorted set, by text: <schedule>;<sequence> of each, until a sweep finds that it has ended
local message = require 'queue/message'
local texts = require 'queue/texts'

local scheduled = {}
local AT_ONCE = 500

-- To be called when a dead letter with these extras has become a new message.
function scheduled.add(p, extras, message_id)
  local schedule = message.values_of(extras, 'selaras_schedule')()
  if schedule then
    redis.call('ZADD', p.SCHEDULED_RERUNS, 0, schedule .. ';' .. message.sequence_in(message_id))
  end
end

-- Returns whether it has removed the member.
local function remove_if_ended(p, member)
  local seq = string.match(member, ';(%d+)$')
  return not (seq and texts.exists(p, seq)) and redis.call('ZREM', p.SCHEDULED_RERUNS, member) == 1
end

-- Also returns true if it finds too many ended ones to tell.
function scheduled.has_open(p, schedule)
  local from, to = '[' .. schedule .. ';', '(' .. schedule .. '<'
  local members = redis.call('ZRANGEBYLEX', p.SCHEDULED_RERUNS, from, to, 'LIMIT', 0, AT_ONCE)
  for _, member in ipairs(members) do
    if not remove_if_ended(p, member) then
      return true
    end
  end
  return #members == AT_ONCE
end

function scheduled.remove_ended(p)
  for _, member in ipairs(redis.call('ZRANDMEMBER', p.SCHEDULED_RERUNS, AT_ONCE)) do
    remove_if_ended(p, member)
  end
end

return scheduled
