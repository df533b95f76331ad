-- Shows a token to its fence and changes nothing else. From now on, older tokens are refused.
-- Returns the newest token if this one is older, else nil
local fence, seen_elsewhere, token, fence_ms = KEYS[#KEYS], unpack(ARGV, #ARGV - 2) -- see fence.lua

return require('store/fence').show(fence, seen_elsewhere, token, fence_ms)
