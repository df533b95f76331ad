-- Lists some of the messages whose texts are in Redis, in no order.
-- Returns the next cursor, or '0' after the last part; and the sequences, between spaces
-- The argument:
--   cursor  '0' at first
local p = require('queue/partition').open_without_clock(args)

local cursor, seqs = require('queue/texts').scan_residents(p, args.cursor)
return {cursor, table.concat(seqs, ' ')}
