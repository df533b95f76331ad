-- The names of messages, by which a later message replaces or joins an earlier one, and a caller cancels it.
--   NAMED  hash: =<name> -> the sequence of the latest message with this name, and that sequence -> =<name>
local names = {}

function names.find(p, name)
  return redis.call('HGET', p.NAMED, '=' .. name)
end

function names.has(p, seq)
  return p:has('NAMED') and redis.call('HEXISTS', p.NAMED, seq) == 1
end

-- Returns whether the message had a name. Only texts.drop_names may call this, since the extras show the name too.
function names.free(p, seq)
  local field = redis.call('HGET', p.NAMED, seq)
  return field and redis.call('HDEL', p.NAMED, seq, field) > 0
end

-- Gives a message a name that is free.
function names.give(p, seq, name)
  redis.call('HSET', p.NAMED, '=' .. name, seq, seq, '=' .. name)
  p.exists.NAMED = true
end

return names
