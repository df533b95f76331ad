-- Finds those of the archive's pages from first up to but not including before that may have jobs for a listing. It has
-- the arguments wanted, since and to of listing/rows.
-- Returns the number of the first page that it has not checked; and for each page its name and when its last job ended
local catalog = require 'archive/catalog'

local p = require('queue/partition').open_without_clock(args)
local AT_ONCE, state, found = 200, catalog.state(p), {}
if not state or state.next < args.before then
  return {args.before, found}
end

local first = math.max(args.first, state.first)
for number = first, math.min(first + AT_ONCE, args.before) - 1 do
  local page, count = catalog.page(p, number), 0
  for wanted in string.gmatch(args.wanted, '%l+') do
    count = count + (page[wanted] or 0)
  end
  local name = count > 0 and page.from <= tonumber(args.to) and page.to >= tonumber(args.since)
    and catalog.page_name(p, number)
  found[#found + 1] = name and {name, page.to} or nil
end
return {first + AT_ONCE, found}
