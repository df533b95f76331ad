-- Removes dead letters that are in another queue now.
-- ARGV    for each dead letter its sequence and the random part of its id
-- Returns how many were removed
local texts = require 'queue/texts'

local p, letters = require('queue/partition').open(KEYS), {}
for i = 1, #ARGV, 2 do
  local letter = texts.letter(p, ARGV[i])
  letters[#letters + 1] = letter and letter.random == ARGV[i + 1] and letter or nil
end
require('queue/states').remove_letters(p, letters)
return #letters
