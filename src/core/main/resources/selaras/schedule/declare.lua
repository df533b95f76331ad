-- Creates a schedule or replaces it, unless its state has changed since it was read. A repeated call has no effect.
-- Returns 'done'; 'changed' if the state is another one; 'too many'; or 'share' if the principal has its maximum number
local schedules = require 'schedule/schedules'

local s = schedules.open(KEYS)
local name, definition = ARGV[1], ARGV[2]
local expected, new = ARGV[3], ARGV[4] -- the state as it was read or '' for none, and the new one
local due = ARGV[5] -- the ms when it is due, or 0
local schedules_max = tonumber(ARGV[6])
local creator = ARGV[7] -- the principal that creates it, or ''
local share = tonumber(ARGV[8]) -- the maximum number of schedules of this principal

local function count_own()
  local own = 0
  for _, principal in ipairs(redis.call('HVALS', s.CREATORS)) do
    own = own + (principal == creator and 1 or 0)
  end
  return own
end

local state = redis.call('HGET', s.STATES, name) or ''
if state ~= expected then
  return state == new and redis.call('HGET', s.DEFINITIONS, name) == definition and 'done' or 'changed'
elseif state == '' and redis.call('ZCARD', s.NAMES) >= schedules_max then
  return 'too many'
elseif state == '' and creator ~= '' then
  if redis.call('HLEN', s.CREATORS) >= share and count_own() >= share then
    return 'share'
  end
  redis.call('HSET', s.CREATORS, name, creator)
end
redis.call('ZADD', s.NAMES, 0, name)
redis.call('HSET', s.DEFINITIONS, name, definition)
schedules.write_state(s, name, new, due)
return 'done'
