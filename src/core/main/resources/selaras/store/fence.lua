-- Refuses calls of a former lock holder. Fences in Java adds the key of the fence to the common keys of a call, and the
-- other three parameters of fence.show to its common arguments.
local fence = {}

-- Tokens have 64 bits, but Lua's numbers are exact only up to 53 bits. Tokens are therefore compared
-- as text without leading zeros: first by length, then digit by digit.
local function is_older(token, other)
  if #token ~= #other then
    return #token < #other
  end
  return token < other
end

-- Returns the newest token if the given one is older, else remembers the given one and returns nil.
-- An equal token belongs to the same holder. A refused call also extends the life of the fence, so a
-- former holder cannot outlast the fence by retrying.
-- key        the key of the greatest token seen for the resource, in decimal; not used without a token
-- elsewhere  a newer token that was seen elsewhere, or ''
-- token      the token of the call, or '' without a fence
-- memory_ms  how long a fence is kept after its last use
function fence.show(key, elsewhere, token, memory_ms)
  if token == '' then
    return nil
  end
  local newest = redis.call('GET', key) or token
  if is_older(newest, token) then
    newest = token
  end
  if elsewhere ~= '' and is_older(newest, elsewhere) then
    newest = elsewhere
  end
  redis.call('SET', key, newest, 'PX', memory_ms)
  if newest ~= token then
    return newest
  end
  return nil
end

return fence
