-- Reads messages that list-ready.lua has listed, without consuming them. It leaves out those that have expired, or
-- were leased or removed meanwhile.
-- Uses    queue/held, queue/clock, queue/message, queue/terms
-- Returns how many of the messages it has looked at, the size of those that it has read, and for each of these a list:
--         the message as message.lua shows it, and the ms since it was produced
local most = tonumber(ARGV[1]) -- the maximum number of messages
local bytes_max = tonumber(ARGV[2]) -- the size after which the list ends
local SEQUENCES = 2 -- after so many arguments comes the sequence of each message

local looked, out, bytes = 0, {}, 0
local first_fresh = tonumber(redis.call('LINDEX', FRESH, 0) or '') or math.huge
while #out < most and bytes < bytes_max and SEQUENCES + looked < #ARGV do
  looked = looked + 1
  local seq = ARGV[SEQUENCES + looked]
  local extras = redis.call('HGET', EXTRAS, seq)
  local _, expires = terms_of(extras)
  local is_away = expires and expires <= now or redis.call('ZSCORE', LEASED, seq) or redis.call('ZSCORE', DELAYED, seq)
    or tonumber(seq) < first_fresh and not redis.call('ZSCORE', AGAIN, seq) -- as in a batch
  local packed = not is_away and redis.call('HGET', BODY, seq)
  if packed then
    local meta = read_meta(seq) or {deliveries = '0', first = '0'}
    local _, produced, _, text_at = unpack_message(packed)
    local shown = show_message(seq, meta.deliveries, '', meta.first, extras, packed)
    bytes = bytes + #packed - text_at + 1 + (extras and #extras or 0)
    out[#out + 1] = {shown, math.max(0, now - produced)}
  end
end
return {looked, bytes, out}
