-- Makes new messages of dead letters.
-- Returns the last sequence when the first run began, then the new id of each message
-- The named arguments:
--   seq, random  the parts of the id of the only dead letter to redrive; missing for all
--   last         the last sequence when the first run began, so that none comes twice; missing in the first run
--   max          the maximum number of dead letters
--   bytes_max    the size after which this run ends
--   by_key       whether the queue is ordered by key
--   answer_ms    how long the answer is remembered
local texts = require 'queue/texts'

local p = require('queue/partition').open(KEYS)
local ANSWER = KEYS[3]
local request = require('store/arguments')(ARGV[1])

return cmsgpack.unpack(require('store/answers').once(ANSWER, request.answer_ms, function()
  local last = request.last or redis.call('HGET', p.COUNTS, 'sequence') or '0'
  local from, to, letters, bytes = request.seq or '-inf', request.seq or last, {}, 0
  for _, seq in ipairs(redis.call('ZRANGEBYSCORE', p.DEAD, from, to, 'LIMIT', 0, request.max)) do
    local letter = bytes < request.bytes_max and texts.letter(p, seq)
    if letter and (not request.seq or request.random == letter.random) then
      letters[#letters + 1], bytes = letter, bytes + #letter.packed
    end
  end
  return cmsgpack.pack({last, unpack(require('queue/states').revive(p, letters, request.by_key))})
end))
