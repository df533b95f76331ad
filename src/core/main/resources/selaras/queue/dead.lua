-- Lists dead letters in the order in which their messages were produced.
-- Returns for each dead letter a list: the message as queue/message shows it, the reason, the ms since it became a
--         dead letter, since its first delivery and since its latest delivery, and its error or ''
local message = require 'queue/message'
local texts = require 'queue/texts'

local p = require('queue/partition').open(KEYS)
local after = ARGV[1] -- the sequence after which the list begins
local most = ARGV[2] -- the maximum number of dead letters
local bytes_max = tonumber(ARGV[3]) -- the size after which the list ends

local function ago(time)
  return math.max(0, p.now - time)
end

local out, bytes = {}, 0
for _, seq in ipairs(redis.call('ZRANGEBYSCORE', p.DEAD, '(' .. after, '+inf', 'LIMIT', 0, most)) do
  local it = bytes < bytes_max and texts.letter(p, seq)
  if it then
    local shown = message.show(seq, it.deliveries, it.first, it.extras, it.packed)
    bytes = bytes + message.payload_bytes(it.packed, it.extras)
    out[#out + 1] = {shown, it.reason, ago(it.at), ago(it.first), ago(it.last), texts.error(p, seq)}
  end
end
return out
