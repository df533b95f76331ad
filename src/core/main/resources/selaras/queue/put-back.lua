-- Functions that end the lease or the delay of a message.
-- Uses    queue/ready, queue/held, queue/counted
-- Calls   pace/depart

-- Removes a delivered message from LEASED, or from AGAIN if its lease has ended.
local function take_out(seq)
  if redis.call('ZREM', LEASED, seq) == 1 then
    free_lease()
  else
    redis.call('ZREM', AGAIN, seq)
  end
end

-- Puts a delivered message back in its place. The delivery does not count, and its receipt becomes invalid.
local function hand_back(seq, meta)
  take_out(seq)
  meta.deliveries, meta.token = meta.deliveries - 1, ''
  write_meta(seq, meta)
  make_ready(seq)
end

-- Turns a message into a dead letter with its history and its extras. The message must have been removed from LEASED,
-- DELAYED or AGAIN before. If its text was lost, nothing remains of it.
local function make_dead(seq, meta, reason)
  local packed = redis.call('HGET', BODY, seq)
  if packed then
    redis.call('HSET', LETTERS, seq, table.concat({reason, NOW, meta.deliveries, meta.first, meta.last, packed}, ':'))
    redis.call('ZADD', DEAD, seq, seq)
    noted.has_made_dead = true -- for consume.lua
  end
  let_next(seq, meta.key)
  redis.call('HDEL', BODY, seq)
  redis.call('HDEL', META, seq)
  if redis.call('EXISTS', DUE, EXCUSED, NAMED, LANES) > 0 then
    redis.call('HDEL', DUE, seq)
    redis.call('HDEL', EXCUSED, seq)
    depart(KEYS, {seq})
  end
end

-- Puts a message back in its place in the queue, or turns it into a dead letter if it was delivered too often. The
-- message must have been removed from LEASED, DELAYED or AGAIN before.
local function put_back(seq, max_deliveries)
  local meta = read_meta(seq)
  max_deliveries = tonumber(max_deliveries)
  if meta and meta.deliveries >= max_deliveries and counted(seq, meta.deliveries) >= max_deliveries then
    make_dead(seq, meta, 'max_deliveries')
  else
    make_ready(seq)
  end
end

-- Moves messages whose lease or delay has ended, at most the given number. A lease lasts its full length, so it has
-- ended only when the clock is past its end. Returns how many messages were moved.
local function move_due(from, at_most, max_deliveries)
  if from == LEASED then
    count_batched(now)
  end
  local due = redis.call('ZRANGEBYSCORE', from, '-inf', '(' .. NOW, 'LIMIT', '0', at_most)
  for _, seq in ipairs(due) do
    redis.call('ZREM', from, seq)
    if from == DELAYED then
      redis.call('HSET', DUE, seq, NOW)
    end
    put_back(seq, max_deliveries)
  end
  if from == LEASED and #due > 0 then
    free_lease()
  end
  return #due
end
