-- Returns 1 if a message is in the queue, and is no dead letter; else 0.
local p = require('queue/partition').open(KEYS)
local seq, random = ARGV[1], ARGV[2] -- the parts of its id

return require('queue/texts').find(p, seq, random) and 1 or 0
