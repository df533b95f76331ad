-- Reads messages that queue/list-ready has listed, without consuming them. It leaves out those that have expired, or
-- were leased or removed meanwhile.
-- Returns how many of the messages it has looked at, the size of those that it has read, and for each of these a list:
--         the message as queue/message shows it, and the ms since it was produced
local leases = require 'queue/leases'
local message = require 'queue/message'
local texts = require 'queue/texts'

local p = require('queue/partition').open(KEYS)
local most = tonumber(ARGV[1]) -- the maximum number of messages
local bytes_max = tonumber(ARGV[2]) -- the size after which the list ends
local SEQUENCES = 2 -- after so many arguments comes the sequence of each message

local looked, out, bytes = 0, {}, 0
local first_fresh = tonumber(redis.call('LINDEX', p.FRESH, 0)) or math.huge
while #out < most and bytes < bytes_max and SEQUENCES + looked < #ARGV do
  looked = looked + 1
  local seq = ARGV[SEQUENCES + looked]
  local extras = texts.extras(p, seq)
  local _, expires = message.options(extras)
  local is_away = expires and expires <= p.now or redis.call('ZSCORE', p.LEASED, seq)
    or redis.call('ZSCORE', p.DELAYED, seq) or tonumber(seq) < first_fresh and not redis.call('ZSCORE', p.AGAIN, seq)
  local packed = not is_away and texts.get(p, seq)
  if packed then
    local meta = leases.meta(p, seq) or {deliveries = '0', first = '0'}
    local _, produced = message.unpack(packed)
    bytes = bytes + message.payload_bytes(packed, extras)
    out[#out + 1] = {message.show(seq, meta.deliveries, meta.first, extras, packed), math.max(0, p.now - produced)}
  end
end
return {looked, bytes, out}
