-- Keeps the cancelled join or final step with an id from running again. If it already has a rerun, it returns the id of
-- the latest run, which the node then cancels; and otherwise ''.
local links = require 'rerun/links'

local p = require('queue/partition').open_without_clock(args)
local entry = links.get(p, args.id)
if not entry.next and links.has_record(p, args.id) then
  entry.is_withdrawn = true
  require('rerun/entries').write(p, entry)
end
return entry.next and links.latest(p, args.id) or ''
