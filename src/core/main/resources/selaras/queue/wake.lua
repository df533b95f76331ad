-- Notifies the waiting consumers, so that a search which has used up the rounds of one call goes on at once.
local partition = require 'queue/partition'

partition.announce(partition.open(KEYS))
return 1
