-- Returns whether the key of a message has fewer leases than it may have.
-- Uses    pace/lanes
local seq = ARGV[1]

return free_at(key_of(seq, redis.call('HGET', PLACES, seq))) < math.huge
