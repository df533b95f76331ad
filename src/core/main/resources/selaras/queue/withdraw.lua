-- Puts the messages of one poll back in their places, since its response has not reached the consumer. These
-- deliveries do not count. Nothing is stored for a poll, so that consuming costs no more: its messages are found by
-- the token of their receipts, in one page of META at a time. A repeated call has no effect.
-- Returns the cursor of the next page or '0' after the last one, and how many messages were put back
local leases = require 'queue/leases'
local states = require 'queue/states'

local p = require('queue/partition').open(KEYS)
local token, named_token = ARGV[1], ARGV[2] -- its token without the mark of a consumer, and with it
local cursor = ARGV[3] -- that of the page, at first 0
local EXCEPTIONS = 3 -- after so many arguments comes the sequence of each message that stays leased
local PAGE = 500

states.split_batch(p, token)
states.split_batch(p, named_token)

local stays = {}
for i = EXCEPTIONS + 1, #ARGV do
  stays[ARGV[i]] = true
end

local page = redis.call('HSCAN', p.META, cursor, 'COUNT', PAGE)
local entries, returned = page[2], 0
for i = 1, #entries, 2 do
  local seq, its = entries[i], leases.token_in(entries[i + 1])
  local meta = not stays[seq] and (its == token or its == named_token) and leases.meta(p, seq)
  if meta and meta.token == its then
    states.undo_delivery(p, seq, meta)
    returned = returned + 1
  end
end
return {page[1], returned}
