-- Reads and changes the value in META of one message, as a table.
-- Uses    queue/batches

local function read_meta(seq)
  local meta = redis.call('HGET', META, seq)
  if not meta then
    return nil
  end
  local deliveries, token, first, last, key = unpack_meta(meta)
  return {deliveries = tonumber(deliveries), token = token, first = first, last = last, key = key}
end

local function write_meta(seq, meta)
  redis.call('HSET', META, seq, pack_meta(meta.deliveries, meta.token, meta.first, meta.last, meta.key))
end

-- Returns the value in META, if this delivery is the latest one of the message and was not settled since; else nil.
local function held(seq, delivery, token)
  local meta = read_meta(seq) or split_batch(token) and read_meta(seq)
  if meta and meta.deliveries == tonumber(delivery) and meta.token == token then
    return meta
  end
  return nil
end
