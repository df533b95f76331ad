-- The common beginning of the scripts for schedules, which have their own keys and their own hash slot. The scripts
-- only store texts; RedisScheduleStore describes them.
-- Uses    queue/clock
local NAMES = KEYS[1] -- sorted set of the names, all with score 0 and so in lexicographic order
local DEFINITIONS = KEYS[2] -- hash: name -> what was declared
local STATES = KEYS[3] -- hash: name -> how far the schedule has come
local DUE = KEYS[4] -- sorted set: name, scored by the ms when a node has to look at it; missing while it is paused
local CREATORS = KEYS[5] -- hash: name -> principal, of schedules that were created by a caller with a name

-- Returns the time, and then the name, definition and state of each of the schedules that exists.
-- bytes_max  the size after which the list ends
local function list_schedules(names, bytes_max)
  local out, bytes = {now}, 0
  for _, name in ipairs(names) do
    local definition = bytes < bytes_max and redis.call('HGET', DEFINITIONS, name)
    local state = definition and redis.call('HGET', STATES, name)
    if state then
      out[#out + 1], bytes = {name, definition, state}, bytes + #definition
    end
  end
  return out
end
