-- The keys of the schedules, which have their own hash slot. The scripts only store texts; RedisScheduleStore describes
-- them.
local schedules = {}

function schedules.open(keys)
  return {
    NAMES = keys[1], -- sorted set of the names, all with score 0 and so in lexicographic order
    DEFINITIONS = keys[2], -- hash: name -> what was declared
    STATES = keys[3], -- hash: name -> how far the schedule has come
    DUE = keys[4], -- sorted set: name, scored by the ms when a node has to look at it; missing while it is paused
    CREATORS = keys[5], -- hash: name -> principal, of schedules that were created by a caller with a name
    now = require('store/clock').now()
  }
end

-- Returns the time, and then the name, definition and state of each of the schedules that exists.
-- bytes_max  the size after which the list ends
function schedules.list(s, names, bytes_max)
  local out, bytes = {s.now}, 0
  for _, name in ipairs(names) do
    local definition = bytes < bytes_max and redis.call('HGET', s.DEFINITIONS, name)
    local state = definition and redis.call('HGET', s.STATES, name)
    if state then
      out[#out + 1], bytes = {name, definition, state}, bytes + #definition
    end
  end
  return out
end

-- due  the ms when it is due, or '0'
function schedules.write_state(s, name, state, due)
  redis.call('HSET', s.STATES, name, state)
  if due == '0' then
    redis.call('ZREM', s.DUE, name)
  else
    redis.call('ZADD', s.DUE, due, name)
  end
end

return schedules
