-- Puts the messages of one poll back in their places, since they have not reached the consumer, and closes the poll, so
-- that a node which has not noticed the loss leases nothing more for it. These deliveries do not count. Nothing is
-- stored for a poll until then, so that consuming costs no more: its messages are found by the tokens of their receipts
-- (PollTokens in Java), in one page of META at a time. A repeated call has no effect.
--   firsts    the tokens that the first call of the poll may have
--   prefixes  what precedes the five hexadecimal digits of the number in the token of a later call
--   from      the number of the first call that is withdrawn
--   staying   the sequences of the messages that stay leased
-- Returns the cursor of the next page or '0' after the last one, and how many messages were put back
local leases = require 'queue/leases'
local states = require 'queue/states'

local p = require('queue/partition').open(args)
local PAGE = 500

local function is_withdrawn(token)
  for i, prefix in ipairs(args.prefixes) do
    if token == args.firsts[i] then
      return args.from == 0
    elseif string.sub(token, 1, #prefix) == prefix then
      return (tonumber(string.sub(token, #prefix + 1, #prefix + 5), 16) or -1) >= args.from
    end
  end
end

if args.cursor == '0' then
  for _, token in ipairs(args.firsts) do
    require('queue/turns').close_poll(p, token)
  end
  states.split_batches_if(p, is_withdrawn)
end

local is_passed = require('store/set-of')(args.staying) -- by sequence; a scan can return a message twice
local seqs, metas = {}, {}
local cursor, entries = unpack(redis.call('HSCAN', p.META, args.cursor, 'COUNT', PAGE))
for i = 1, #entries, 2 do
  local seq = entries[i]
  if not is_passed[seq] and is_withdrawn(leases.token_in(entries[i + 1])) then
    is_passed[seq], seqs[#seqs + 1], metas[seq] = true, seq, leases.unpack(entries[i + 1])
  end
end
require('queue/lifecycle').undo_deliveries(p, seqs, metas)
return {cursor, #seqs}
