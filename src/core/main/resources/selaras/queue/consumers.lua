-- Notes that a consumer has asked for messages, or lists those of a queue.
-- KEYS    1 sorted set: <consumer><line feed><queue>, scored by the time in ms when it was noted
-- Returns for a list, for each consumer: its text, and the ms since it was noted
local CONSUMERS = KEYS[1]
local queue = ARGV[1]
local remember_ms = ARGV[2] -- how long a consumer is remembered, or how far a list looks back
local noted, most = ARGV[3], ARGV[4] -- a consumer and how many are remembered in all queues; missing for a list

local now = require('store/clock').now()
local ending, since, out = '\n' .. queue, now - remember_ms, {}
if noted then
  redis.call('ZREMRANGEBYSCORE', CONSUMERS, '-inf', since)
  redis.call('ZADD', CONSUMERS, now, noted .. ending)
  redis.call('ZREMRANGEBYRANK', CONSUMERS, 0, -1 - most)
  redis.call('PEXPIRE', CONSUMERS, remember_ms)
  return out
end
local all = redis.call('ZREVRANGEBYSCORE', CONSUMERS, '+inf', since, 'WITHSCORES')
for i = 1, #all, 2 do
  local consumer, rest = string.match(all[i], '^([^\n]*)(.*)$')
  if rest == ending then
    out[#out + 1] = consumer
    out[#out + 1] = string.format('%.0f', math.max(0, now - all[i + 1]))
  end
end
return out
