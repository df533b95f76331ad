-- Commits a transaction that was not prepared. It runs other scripts as its steps: first the checks, which return a
-- number and change no message, then those that produce and acknowledge. The outcome is remembered even if a check
-- fails, so that no late attempt commits what its caller takes for rolled back.
--   ANSWERS, ENTRIES   OUTCOME and ENTRIES of transaction/transactions. ENTRIES is missing if it is in another slot
--   steps              the name of each script
--   key_counts, value_counts  how many of STEP_KEYS and step_values belong to each
--   least              the least result with which each check passes
--   committed          the outcome if all checks pass. The places of the jobs that were duplicates follow it
--   job_places         of each step: for each of its messages, its place in the transaction if it is a job, or else -
-- Returns the outcome as transaction/end does, 'prepared' if a transaction of this id is open, or the number of a
--         failed check
local known, keep_answer = require('store/answers').recall(args)
if known[1] or args.ENTRIES and redis.call('HEXISTS', args.ENTRIES, args.id) == 1 then
  return known[1] or 'prepared'
end

local scripts = {
  ['transaction/room'] = require 'transaction/room',
  ['transaction/count-latest'] = require 'transaction/count-latest',
  ['queue/produce'] = require 'queue/produce',
  ['queue/ack'] = require 'queue/ack'
}
local keys, values, outcome = 0, 0, args.committed -- keys, values: how many the steps so far have taken
for step, name in ipairs(args.steps) do
  local its_keys = {unpack(args.STEP_KEYS, keys + 1, keys + args.key_counts[step])}
  local its_values = {unpack(args.step_values, values + 1, values + args.value_counts[step])}
  local result = scripts[name](require('store/arguments')(its_keys, its_values))
  if args.least[step] and result < tonumber(args.least[step]) then
    keep_answer(1, 'rolled back')
    return step
  end
  local next_result = args.job_places[step] ~= '' and string.gmatch(result[1], '[^,]+')
  for place in string.gmatch(args.job_places[step], '%S+') do
    local word = string.match(next_result(), '^%l*')
    local is_duplicate = word == 'duplicate' or word == 'archived' or word == 'joined'
    outcome = is_duplicate and place ~= '-' and outcome .. ' ' .. place or outcome
  end
  keys, values = keys + #its_keys, values + #its_values
end
return keep_answer(1, outcome)
