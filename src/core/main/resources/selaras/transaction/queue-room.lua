-- Returns for how many more messages a partition has room. Dead letters take room too.
local bytes = require 'queue/bytes'

local p = require('queue/partition').open(KEYS)
local depth_max = tonumber(ARGV[1]) -- the maximum number of messages in the partition
local bytes_max = tonumber(ARGV[2]) -- the limit in bytes, or 0

local usage = bytes.recount_if_full(p, bytes_max)
return bytes.room(usage.count, usage.bytes, depth_max, bytes_max)
