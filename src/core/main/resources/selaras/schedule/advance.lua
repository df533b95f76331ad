-- Replaces the states of schedules, each unless it has changed since it was read. A repeated call has no effect.
-- ARGV    for each schedule its name, its state as it was read, the new one, and the ms when it is due or 0
-- Returns for each 1 if it has the new state, else 0
local schedules = require 'schedule/schedules'

local s = schedules.open(KEYS)
local out = {}
for i = 1, #ARGV, 4 do
  local name, expected, new, due = unpack(ARGV, i, i + 3)
  local state = redis.call('HGET', s.STATES, name)
  if state == expected then
    schedules.write_state(s, name, new, due)
  end
  out[#out + 1] = (state == expected or state == new) and 1 or 0
end
return out
