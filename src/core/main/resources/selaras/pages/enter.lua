-- Enters a page that is safely stored, and drops its texts. Messages that were delivered or removed since they were
-- read are not out. A repeated call finds the range taken.
-- Returns 1, or 0 if it has changed nothing
-- The arguments:
--   page      its name
--   index     see pages/index
--   identity  the beginning of its last packed message
--   hot       the messages whose texts stay
--   deadline  the time in ms after which the page may have been deleted, since no catalog named it
local index = require 'pages/index'
local integer = require 'store/integer'
local pages = require 'pages/pages'
local texts = require 'queue/texts'

local p = require('queue/partition').open(args)

local page = index.open(args.page, args.index)
local is_taken = pages.at(p, page.first) or pages.next_first(p, page.first) <= page.last
-- A sequence is given again after Redis has lost its latest writes, or after the queue was deleted. If the last
-- message is the same, so are those before it.
local is_same = string.sub(texts.get(p, integer(page.last)) or '', 1, #args.identity) == args.identity
if p.now > args.deadline or is_taken or not is_same or not require('queue/bytes').usage(p).is_exact then
  return 0
end

local may_leave, leaving, places = require('pages/may-leave')(p, args.hot), {}, {}
for place = 1, page.count do
  local seq = integer(index.sequence(page, place))
  if may_leave(seq) and texts.resident_size(p, seq) == index.size(page, place) then
    leaving[#leaving + 1], places[#places + 1] = seq, place
  end
end
if not leaving[1] then
  return 0
end
pages.enter(p, page)
texts.page_out(p, page, leaving, places)
return 1
