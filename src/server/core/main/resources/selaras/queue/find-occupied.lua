-- Returns the places, from 0, of the partitions that have messages in any state but dead.
--   BODIES, CATALOGS  the keys BODY and PAGES of each
local found = {}
for i, body in ipairs(args.BODIES) do
  if redis.call('EXISTS', body, args.CATALOGS[i]) > 0 then
    found[#found + 1] = i - 1
  end
end
return found
