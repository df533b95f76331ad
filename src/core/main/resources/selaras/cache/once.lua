-- Changes an entry once for each request id, and only with the newest fencing token.
local answers = require 'store/answers'
local fence = require 'store/fence'

-- Returns {remembered 0|1, published 0|1, and the members of the response}. If the token is too old, returns
-- {0, 0, 0, 'stale', newest token}; this is not remembered, because a token that is too old stays too old. A delayed
-- duplicate in a series gets {0, 0, 0, 'superseded'}.
-- keys       the entry, its partition, the remembered response if there is a request id, and the fence
-- args       end with those of store/fence.lua
-- answer_ms  how long the response is remembered, or '' without a request id
-- change     takes the version of the entry, which is 0 if it is absent. Returns 1 if it has published an
--            invalidation, else 0; and the response
return function(keys, args, answer_ms, change)
  local known, keep_answer = {}, nil
  if answer_ms ~= '' then
    known, keep_answer = answers.recall(keys, 3, 3)
  end
  if known[1] == 'superseded' then
    return {0, 0, 0, known[1]}
  elseif known[1] then
    return {1, 0, unpack(cjson.decode(known[1]))}
  end
  local newer = fence.show(keys[#keys], unpack(args, #args - 2))
  if newer then
    return {0, 0, 0, 'stale', newer}
  end
  local published, response = change(tonumber(redis.call('HGET', keys[1], 'n') or 0))
  if keep_answer then
    keep_answer(1, cjson.encode(response), answer_ms)
  end
  return {0, published, unpack(response)}
end
