-- Holds the messages of one key for a time, or ends its hold. A hold does not shorten another one.
-- Returns 1, or 0 if the maximum number of keys is held or throttled
local lanes = require 'pace/lanes'
local partition = require 'queue/partition'

local p = partition.open(KEYS)
local key = ARGV[1]
local hold_ms = tonumber(ARGV[2]) -- 0 to end the hold
local key_limits = ARGV[3] -- those of the queue's definition; see filing.advance
local keys_max = tonumber(ARGV[4])

local is_known = redis.call('HEXISTS', p.CLOCKS, key) == 1
if not is_known and hold_ms == 0 then
  return 1
elseif not is_known and redis.call('HLEN', p.CLOCKS) >= keys_max then
  return 0
end
local held_until, bucket = lanes.read_clock(p, key)
lanes.write_clock(p, key, hold_ms > 0 and math.max(held_until, p.now + hold_ms) or 0, bucket)
require('pace/filing').advance(p, key_limits)
lanes.line_up(p, key)
partition.announce(p)
return 1
