-- The common beginning of the scripts for the catalog of queues, which has its own keys and its own hash slot.
local NAMES = KEYS[1] -- sorted set of the names, all with score 0 and so in lexicographic order
local DEFINITIONS = KEYS[2] -- hash: name -> definition
