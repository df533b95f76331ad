-- Deletes a durable subscription that has no consumer.
-- Uses    temporary/ending
-- Returns 'deleted', 'unknown' or 'in use', and the remains (ending.lua)
local ANSWER = KEYS[10] -- the remembered answer
local linger_ms = ARGV[1] -- see ending.lua
local field = ARGV[2]
local answer_ms = ARGV[3] -- how long the answer is remembered

local known = redis.call('GET', ANSWER)
if known then
  return {known, remains}
end
local it = read_named(field)
local answer = not it and 'unknown' or it.consumers > 0 and 'in use' or 'deleted'
if answer == 'deleted' then
  redis.call('HDEL', NAMED, field)
  leave_remains(it.queue, linger_ms)
end
redis.call('SET', ANSWER, answer, 'PX', answer_ms)
return {answer, remains}
