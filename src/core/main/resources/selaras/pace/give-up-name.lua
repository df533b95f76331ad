-- Uses    queue/prelude

-- Takes its name from a message. It no longer shows the name, so that a copy of it cannot replace a later message.
-- field  =<name>
local function give_up_name(seq, field)
  redis.call('HDEL', NAMED, seq, field)
  local extras = redis.call('HGET', EXTRAS, seq)
  local from, to = string.find(extras or '', field .. ';', 1, true)
  if from then
    redis.call('HSET', EXTRAS, seq, string.sub(extras, 1, from - 1) .. string.sub(extras, to + 1))
  end
end
