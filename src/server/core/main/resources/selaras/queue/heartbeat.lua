-- Records that a program which holds messages is alive, or that one of its consumers has closed.
local turns = require 'queue/turns'

local p = require('queue/partition').open(args)
if args.has_closed then
  turns.close(p, args.consumer)
else
  turns.record_heartbeat(p, require('queue/leases').program_of(args.consumer))
end
