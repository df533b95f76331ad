-- Reads the counters of a node in TRIPS (store/count-trip). If none is below its highest acknowledged number, it
-- records the time of the node in the field intact, unless only_reads is set. A replica, which may lag, refuses it.
-- Returns the time that was recorded before, or 0, and then the number of each counter
local found, is_intact = {tonumber(redis.call('HGET', args.TRIPS, args.intact) or 0)}, true
for i, counter in ipairs(args.counters) do
  found[i + 1] = tonumber(redis.call('HGET', args.TRIPS, counter) or 0)
  is_intact = is_intact and found[i + 1] >= tonumber(args.acknowledged[i])
end
if is_intact and not args.only_reads then
  redis.call('HSET', args.TRIPS, args.intact, args.now)
end
return found
