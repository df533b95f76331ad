-- Removes messages, including leased, delayed and waiting ones, or dead letters, or both. If both are removed, their
-- deduplication ids are forgotten: a message that is sent again is then stored.
-- Returns how many were removed
local p = require('queue/partition').open(KEYS)
local ANSWER = KEYS[3]
local of_messages, of_letters = ARGV[1] == '1', ARGV[2] == '1'
local answer_ms = ARGV[3] -- how long the answer is remembered

return tonumber(require('store/answers').once(ANSWER, answer_ms, function()
  return require('queue/states').purge(p, of_messages, of_letters)
end))
