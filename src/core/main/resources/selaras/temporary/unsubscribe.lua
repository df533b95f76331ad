-- Deletes a durable subscription that has no consumer.
-- Returns 'deleted', 'unknown' or 'in use', and the remains (temporaries.lua)
local temporaries = require 'temporary/temporaries'

local t = temporaries.open(KEYS)
local ANSWER = KEYS[10] -- the remembered answer
local linger_ms = ARGV[1] -- see temporaries.lua
local field = ARGV[2]
local answer_ms = ARGV[3] -- how long the answer is remembered

local known = redis.call('GET', ANSWER)
if known then
  return {known, t.remains}
end
local it = temporaries.read_named(t, field)
local answer = not it and 'unknown' or it.consumers > 0 and 'in use' or 'deleted'
if answer == 'deleted' then
  redis.call('HDEL', t.NAMED, field)
  temporaries.leave_remains(t, it.queue, linger_ms)
end
redis.call('SET', ANSWER, answer, 'PX', answer_ms)
return {answer, t.remains}
