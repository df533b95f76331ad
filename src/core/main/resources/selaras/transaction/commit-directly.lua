-- Commits a transaction that was not prepared. It runs other scripts as its steps: first the checks, which return a
-- number and change no message, then those that produce and acknowledge. The outcome is remembered even if a check
-- fails, so that no late attempt commits what its caller takes for rolled back.
-- KEYS    after the first two, those of each step
-- ARGV    after the first three, for each step: the name of its script; the least result with which a check passes, or
--         ''; the numbers of its keys and its arguments; and these arguments
-- Returns the outcome as end.lua does, 'prepared' if a transaction of this id is open, or the number of a failed check
local OUTCOME = KEYS[1] -- see transactions.lua
local ENTRIES = KEYS[2] -- see transactions.lua; or a key that is never written, if that one is in another slot
local id = ARGV[1]
local committed = ARGV[2] -- the outcome if all checks pass
local outcome_ms = ARGV[3] -- how long the outcome is remembered

local ended = redis.call('GET', OUTCOME)
if ended then
  return ended
end
if redis.call('HEXISTS', ENTRIES, id) == 1 then
  return 'prepared'
end

local scripts = {
  ['transaction/queue-room'] = require 'transaction/queue-room',
  ['transaction/topic-room'] = require 'transaction/topic-room',
  ['transaction/count-latest'] = require 'transaction/count-latest',
  ['queue/produce'] = require 'queue/produce',
  ['topic/publish'] = require 'topic/publish',
  ['queue/ack'] = require 'queue/ack'
}
local keys_before, args_before, step = 2, 3, 0
while ARGV[args_before + 1] do
  local name, least, keys, args = unpack(ARGV, args_before + 1, args_before + 4)
  args_before, step = args_before + 4, step + 1
  local result = scripts[name](
    {unpack(KEYS, keys_before + 1, keys_before + keys)}, {unpack(ARGV, args_before + 1, args_before + args)})
  if least ~= '' and result < tonumber(least) then
    redis.call('SET', OUTCOME, 'rolled back', 'PX', outcome_ms)
    return step
  end
  keys_before, args_before = keys_before + keys, args_before + args
end
redis.call('SET', OUTCOME, committed, 'PX', outcome_ms)
return committed
