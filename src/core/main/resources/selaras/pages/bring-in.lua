-- Stores those texts of a page that are still out. So it never revives a message, and a repeated call has no effect.
-- Returns how many it has stored
-- The arguments:
--   page                  its name
--   seqs, packed, extras  of each message; the extras may be ''
local pages = require 'pages/pages'

local p = require('queue/partition').open_without_clock(args)

local page, messages, is_listed = nil, {}, {}
for i, seq in ipairs(args.seqs) do
  local its_page, place = pages.find(p, seq)
  if its_page and its_page.name == args.page and not is_listed[seq] then
    page, is_listed[seq] = its_page, true
    messages[#messages + 1] = {seq = seq, place = place, packed = args.packed[i], extras = args.extras[i]}
  end
end
if page then
  require('queue/texts').page_in(p, page, messages)
end
return #messages
