-- Gives a join the outcomes of the parts with some names, from their notices. It ends the join after the last one.
-- Without pages, long results beyond the quota are dropped. With pages, they wait in their notices instead.
-- Returns 'done', or 'later' if they have to wait
local joins = require 'join/joins'
local parts = require 'join/parts'

local p = require('queue/partition').open(args)
local join = joins.get_same(p, args)
-- A node that has just started may not know yet that history is paged, but the join does.
local is_paged = args.pages_history or join and join.fixed
local used = redis.call('HGET', p.COUNTS, is_paged and 'copy_bytes' or 'join_bytes') or 0
local is_limited = args.least_share > 0 and (args.counts_texts or args.disks_full or not args.pages_history)
local room = is_limited and args.least_share - used or math.huge
if join and is_paged and room <= 0 and parts.has_long(args.outcomes) then
  return 'later'
elseif join and parts.finish(p, join, args.names, args.outcomes, not is_paged and room)[1] then
  join.changed = p.now
  joins.settle(p, join, args)
end
return 'done'
