-- Tells for how long a partition has been unused, and can remove its counters.
-- Returns the time in ms, or -1 if it has messages or dead letters, or is paused
local partition = require 'queue/partition'

local p = partition.open(KEYS)
local remove_after_ms = tonumber(ARGV[1]) -- the time after which it is removed; nil for never

local limits = require 'pace/limits'
if redis.call('EXISTS', p.BODY, p.DEAD) > 0 or limits.stopped_until(p) == limits.PAUSED then
  return -1
end
local unused_ms = partition.note_quiet(p)
if remove_after_ms and unused_ms >= remove_after_ms then
  require('queue/states').destroy(p, remove_after_ms)
end
return unused_ms
