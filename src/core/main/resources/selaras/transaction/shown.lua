-- Records that all messages of a transaction are in their queues.
-- Uses    transaction/state
-- Returns 1
local id = ARGV[1]

local state, entry = read_state(id)
if state then
  redis.call('HSET', ENTRIES, id, (string.gsub(entry, '^%l+', 'shown')))
end
return 1
