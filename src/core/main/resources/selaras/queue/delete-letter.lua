-- Removes one dead letter.
-- Returns 1, or 0 if there is no such dead letter
local p = require('queue/partition').open(KEYS)
local ANSWER = KEYS[3]
local seq, random = ARGV[1], ARGV[2] -- the parts of its id
local answer_ms = ARGV[3] -- how long the answer is remembered

return tonumber(require('store/answers').once(ANSWER, answer_ms, function()
  local letter = require('queue/texts').letter(p, seq)
  if not letter or letter.random ~= random then
    return 0
  end
  require('queue/states').remove_letters(p, {letter})
  return 1
end))
