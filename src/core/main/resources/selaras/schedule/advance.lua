-- Replaces the states of schedules, each unless it has changed since it was read. A repeated call has no effect.
-- Uses    schedule/prelude
-- ARGV    for each schedule its name, its state as it was read, the new one, and the ms when it is due or 0
-- Returns for each 1 if it has the new state, else 0
local out = {}
for i = 1, #ARGV, 4 do
  local name, expected, new, due = unpack(ARGV, i, i + 3)
  local state = redis.call('HGET', STATES, name)
  if state == expected then
    redis.call('HSET', STATES, name, new)
    if due == '0' then
      redis.call('ZREM', DUE, name)
    else
      redis.call('ZADD', DUE, due, name)
    end
  end
  out[#out + 1] = (state == expected or state == new) and 1 or 0
end
return out
