-- Enters a page that is safely stored, and drops its texts. Messages that were removed since they were read are not
-- out. A repeated call finds the range taken.
-- Returns the size of the texts that it has dropped
-- The arguments:
--   page         its name
--   index        see pages/index
--   deadline     the time in ms after which the page may have been deleted, since no catalog named it
local index = require 'pages/index'
local integer = require 'store/integer'
local message = require 'queue/message'
local pages = require 'pages/pages'
local texts = require 'queue/texts'

local p = require('queue/partition').open(args)

local page = index.open(args.page, args.index)
local is_taken = pages.at(p, page.first) or pages.next_first(p, page.first) <= page.last
if p.now > args.deadline or is_taken or not require('queue/bytes').usage(p).is_exact then
  return 0
end

local leaving, bytes = {}, 0
for place = 1, page.count do
  local seq = integer(index.sequence(page, place))
  local size, head = texts.resident_size(p, seq)
  if size == index.size(page, place) then
    leaving[#leaving + 1], bytes = {seq = seq, place = place, head = head}, bytes + size
  end
end

-- A sequence is given again after Redis has lost its latest writes, or after the queue was deleted. If the last
-- message is the same, so are those before it.
local last = leaving[#leaving]
local packed = last and (last.head and texts.letter(p, last.seq).packed or texts.head(p, last.seq))
if not last or not index.has_random(page, last.place, (message.unpack(packed))) then
  return 0
end
pages.enter(p, page)
texts.page_out(p, page, leaving)
return bytes
