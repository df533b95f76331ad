-- Cancels the messages whose texts are only in a lost page. Those that wait in chains have to know their leaders, so it
-- first goes through NEXT, a part in each call.
-- Returns the next cursor, or '0' when the messages are gone
-- The arguments:
--   page    its name
--   cursor  '0' at first
local pages = require 'pages/pages'
local states = require 'queue/states'

local p = require('queue/partition').open(args)
local PART = 2000

local page = pages.named(p, args.page)
if not page then
  return '0'
end
local cursor, links = unpack(redis.call('HSCAN', p.NEXT, args.cursor, 'COUNT', PART))
for i = 1, #links, 2 do
  local seq = string.match(links[i + 1], '^%d+')
  if tonumber(seq) >= page.first and tonumber(seq) <= page.last then
    states.record_leader(p, seq, links[i])
  end
end
if cursor == '0' then
  local seqs = pages.all_out(page)
  states.take_if_fresh(p, seqs)
  states.remove(p, seqs, 'cancelled')
end
return cursor
