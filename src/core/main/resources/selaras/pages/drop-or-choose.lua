-- Begins to move messages out. If the first one is in the range of a page, it drops the texts that this page has.
-- Otherwise it chooses the messages for a new page, and changes nothing.
-- Returns the last sequence that it has dealt with; the chosen messages, between spaces; their size; 1 if no later
--         message could join them; and the time in ms
-- The arguments:
--   seqs        messages in ascending order
--   hot         those of them whose texts stay. A new page has them too, so that they can leave later without a write
--   page_bytes  the size after which a page ends
local index = require 'pages/index'
local pages = require 'pages/pages'
local texts = require 'queue/texts'

local p = require('queue/partition').open(args)
local MESSAGE_BYTES_MAX = 24000000 -- a page has to fit into one call between nodes, and into a frame of a backup

local seqs = args.seqs

local function drop_from(page)
  local may_leave, leaving, places = require('pages/may-leave')(p, args.hot), {}, {}
  for _, seq in ipairs(seqs) do
    local place = index.place(page, tonumber(seq))
    if place and may_leave(seq) and texts.resident_size(p, seq) == index.size(page, place) then
      leaving[#leaving + 1], places[#places + 1] = seq, place
    end
  end
  texts.page_out(p, page, leaving, places)
  return {page.last, '', 0, 1, p.now}
end

local function choose()
  local may_leave, next_page = require('pages/may-leave')(p), pages.next_first(p, tonumber(seqs[1]))
  local chosen, bytes, last = {}, 0, 0
  for _, seq in ipairs(seqs) do
    if bytes >= args.page_bytes or tonumber(seq) >= next_page then
      break
    end
    local size = may_leave(seq) and texts.resident_size(p, seq)
    if size and size <= MESSAGE_BYTES_MAX then
      chosen[#chosen + 1], bytes = seq, bytes + size
    end
    last = tonumber(seq)
  end
  local is_complete = bytes >= args.page_bytes or next_page < math.huge
  return {last, table.concat(chosen, ' '), bytes, is_complete and 1 or 0, p.now}
end

if not require('queue/bytes').usage(p).is_exact then -- a recount reads the texts that it has not counted yet
  return {tonumber(seqs[#seqs]), '', 0, 1, p.now}
end
local page = pages.at(p, seqs[1])
return page and drop_from(page) or choose()
