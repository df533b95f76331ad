-- Adds a sample to the history of a queue, as <ms> and then its numbers, with spaces between them. Without arguments,
-- it reads the history.
-- Returns the time in ms, and the samples if it reads
local SAMPLES = KEYS[1]
local numbers = ARGV[1]
local is_empty = ARGV[2] == '1' -- whether the queue has no messages
local interval_ms, most = tonumber(ARGV[3]), tonumber(ARGV[4])

local now, now_text = require('store/clock').now()
if not numbers then
  return {now, redis.call('LRANGE', SAMPLES, 0, -1)}
end
local at, before = string.match(redis.call('LINDEX', SAMPLES, -1) or '', '^(%d+) (.*)$')
if at and now < tonumber(at) - interval_ms then
  redis.call('DEL', SAMPLES) -- the clock has gone back
elseif at and (now - at < interval_ms / 2 or is_empty and before == numbers) then
  return {now}
end
redis.call('RPUSH', SAMPLES, now_text .. ' ' .. numbers)
redis.call('LTRIM', SAMPLES, -most, -1)
redis.call('PEXPIRE', SAMPLES, string.format('%.0f', interval_ms * most))
return {now}
