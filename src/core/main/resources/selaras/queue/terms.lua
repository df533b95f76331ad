-- The only part of the scripts that knows the terms of a message: its priority and its time to live. A message that has
-- other terms than the default ones has !<priority>,<ms when it expires, or nothing>! at the beginning of its extras.
-- Java sends a time to live as +<ms>, so that only the clock of Redis is used. A message with a name always has terms,
-- and =<name>; after them.
--
-- Such a message is never in FRESH, since it could not be taken from the middle of that list. Its score in AGAIN is its
-- sequence plus the offset of its priority, which is 0 for the default priority and negative for a higher one.
local LEVEL = 2^42 -- the difference between the offsets of two priorities; greater than any sequence

-- Returns the offset of a message and the ms when it expires. Both are nil if it has the default terms.
local function terms_of(extras)
  local priority, expires = string.match(extras or '', '^!(%d),(%d*)!')
  return priority and (4 - priority) * LEVEL, tonumber(expires or '')
end

local function name_in(extras)
  return string.match(extras, '^!%d,%d*!=([^;]+);')
end
