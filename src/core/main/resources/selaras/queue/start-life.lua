-- Returns extras in which a time to live (terms.lua) has become the time when the message expires.
local function start_life(extras, start)
  local head, ttl, rest = string.match(extras, '^(!%d,)%+(%d+)()')
  return head and string.format('%s%.0f', head, start + ttl) .. string.sub(extras, rest) or extras
end
