-- Returns whether extras have terms (terms.lua), more quickly than terms_of.
local function has_terms(extras)
  local MARK = 33 -- the exclamation mark
  return string.byte(extras) == MARK
end

-- Returns extras in which a time to live (terms.lua) has become the time when the message expires.
local function start_life(extras, start)
  local head, ttl, rest = string.match(extras, '^(!%d,)%+(%d+)()')
  return head and string.format('%s%.0f', head, start + ttl) .. string.sub(extras, rest) or extras
end
