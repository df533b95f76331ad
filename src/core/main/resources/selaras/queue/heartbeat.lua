-- Records that a program which holds messages is alive, or that one of its consumers has closed.
-- Returns 1
local turns = require 'queue/turns'

local p = require('queue/partition').open(KEYS)
local consumer = ARGV[1] -- its id
local has_closed = ARGV[2] == '1'

if not has_closed then
  turns.record_heartbeat(p, turns.program_of(consumer))
elseif redis.call('GET', p.ACTIVE) == consumer then
  redis.call('DEL', p.ACTIVE)
end
return 1
