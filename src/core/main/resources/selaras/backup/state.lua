-- Records how far a restore has come, unless Redis has lost the state before it.
-- Returns 1 if the state is the new one now, or else 0
local STATE = KEYS[1]
local before, after = ARGV[1], ARGV[2] -- before is '' if there was none

local present = redis.call('GET', STATE) or ''
if present ~= before and present ~= after then
  return 0
end
redis.call('SET', STATE, after)
return 1
