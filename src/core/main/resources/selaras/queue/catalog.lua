-- The catalog of queues, which has its own keys and its own hash slot.
local catalog = {}

function catalog.open(keys)
  return {
    NAMES = keys[1], -- sorted set of the names, all with score 0 and so in lexicographic order
    DEFINITIONS = keys[2] -- hash: name -> definition
  }
end

-- Records the principal that creates a queue, and returns false if that has the maximum number of queues. It also
-- removes the records of queues that no longer exist.
-- creators    hash: name -> principal, of queues that were created by a caller with a name
-- principal   '' for a caller without a name
function catalog.record_creator(c, creators, name, principal, most)
  if principal == '' then
    redis.call('HDEL', creators, name)
    return true
  end
  local known, own = redis.call('HGETALL', creators), 0
  for i = 1, #known, 2 do
    if redis.call('HEXISTS', c.DEFINITIONS, known[i]) == 0 then
      redis.call('HDEL', creators, known[i])
    elseif known[i + 1] == principal then
      own = own + 1
    end
  end
  if own >= tonumber(most) then
    return false
  end
  redis.call('HSET', creators, name, principal)
  return true
end

return catalog
