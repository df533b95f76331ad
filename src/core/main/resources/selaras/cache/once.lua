-- The first step of the scripts that change an entry, which have set answer_ms. It ends the script if its request id is
-- remembered, or if its fencing token is older than the newest one. Otherwise the script goes on with the version of
-- the entry in current, which is 0 if the entry is absent, and ends with respond.
-- Uses    store/fence, store/answers
-- Returns {remembered 0|1, published 0|1, and the members of the response}. If the token is too old, returns
--         {0, 0, 0, 'stale', newest token}; this is not remembered, because a token that is too old stays too old.
--         A delayed duplicate in a series gets {0, 0, 0, 'superseded'}.
local ENTRY, PARTITION = KEYS[1], KEYS[2] -- see read.lua and change.lua
local ANSWER = KEYS[3] -- the remembered response, if there is a request id
local fence, seen_elsewhere, token, fence_ms = KEYS[#KEYS], unpack(ARGV, #ARGV - 2) -- see store/fence.lua

local remembered = answer_ms ~= '' and recall_answers({ANSWER}, 1, 1)[1]
if remembered == 'superseded' then
  return {0, 0, 0, remembered}
elseif remembered then
  return {1, 0, unpack(cjson.decode(remembered))}
end
local newer = newer_token(fence, seen_elsewhere, token, fence_ms)
if newer then
  return {0, 0, 0, 'stale', newer}
end
local current = tonumber(redis.call('HGET', ENTRY, 'n') or 0)

-- Remembers the response, and returns the result of the script. The first parameter is 1 if the script has published
-- an invalidation, else 0.
local function respond(published, response)
  if answer_ms ~= '' then
    keep_answer(ANSWER, cjson.encode(response), answer_ms)
  end
  return {0, published, unpack(response)}
end
