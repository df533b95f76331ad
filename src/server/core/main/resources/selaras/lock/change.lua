-- Changes some resources of the mirror of the locks, if the previous write was by the same writer.
--   MIRROR     hash: the state of each resource as JSON, by the name of the resource
--   STATE      hash: leader, term, index, log_time_ms, number (of the last write), resources (how many)
--   resources  the name and the JSON of each changed one that is in use
--   free       the names of the other changed ones
-- Returns 1, or 0 if the mirror is not as the previous write left it; then nothing is changed.
local call_with_all = require 'store/call-with-all'

local was = redis.call('HMGET', args.STATE, 'leader', 'term', 'number', 'resources')
-- the mirror can be gone while its state remains: deleted by an operator, or evicted by Redis
if was[1] ~= args.leader or was[2] ~= args.term or was[3] ~= args.previous
  or tonumber(was[4]) ~= redis.call('HLEN', args.MIRROR) then
  return 0
end
if args.number == args.previous then -- only a check
  return 1
end
call_with_all('HSET', args.MIRROR, args.resources)
call_with_all('HDEL', args.MIRROR, args.free)
redis.call('HSET', args.STATE, 'index', args.index, 'log_time_ms', args.log_time_ms, 'number', args.number,
  'resources', redis.call('HLEN', args.MIRROR))
return 1
