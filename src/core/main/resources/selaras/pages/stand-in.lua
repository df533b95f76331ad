-- Makes stand-ins for the texts of a paged message from the index of its page, in the forms of queue/message. Each
-- function returns false for a message that is not paged.
--
-- A reference is an at sign and the name of a page, after the options. No real extras have that form. The node replaces
-- it, so that selectors and browsers bring nothing into Redis.
local index = require 'pages/index'
local integer = require 'store/integer'
local message = require 'queue/message'
local pages = require 'pages/pages'

local stand_in = {}

local function packed_at(page, place)
  local _, key = index.note(page, place)
  return message.pack('0', integer(index.produced(page, place)), message.content(key, ''))
end

local function text_bytes(page, place)
  return math.max(0, index.size(page, place) - message.OVERHEAD - message.HEAD_BYTES)
end

-- Returns a packed message with the real time and key.
function stand_in.packed(p, seq)
  local page, place = pages.find(p, seq)
  return page ~= nil and packed_at(page, place)
end

-- Returns the options, and a reference unless they are all the extras; and how many bytes that may stand for.
function stand_in.extras(p, seq)
  local page, place = pages.find(p, seq)
  if not page then
    return false, 0
  elseif not page.has_extras then
    return (index.note(page, place)), 0
  end
  return index.note(page, place) .. '@' .. page.name, text_bytes(page, place)
end

-- Returns a packed message, extras with a reference that stands for both, and the size of the real texts.
function stand_in.to_show(p, seq)
  local page, place = pages.find(p, seq)
  if not page then
    return false, false, 0
  end
  return packed_at(page, place), index.note(page, place) .. '@' .. page.name, text_bytes(page, place)
end

return stand_in
