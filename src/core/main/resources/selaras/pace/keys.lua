-- The keys that a partition has only if it is paced. They begin with PREFIX like the others.
-- Uses    queue/prelude
local PERMITS = PREFIX .. 'permits' -- the bucket (rate.lua) of the whole queue; only in its first partition
-- The lanes (lanes.lua). LANES itself is a hash with the fields limits, ticket and the cursors of tend.lua.
local LINED = LANES .. ':ready' -- sorted set: the place of each ready message, all with score 0
local PLACES = LANES .. ':places' -- hash: sequence -> its place
local BUSY = LANES .. ':leased' -- hash: key -> the number of its leased messages
local TURNS = LANES .. ':turns' -- sorted set: the keys that may deliver now, in the order in which they do
local WAKES = LANES .. ':wakes' -- sorted set: key, scored by the ms when it may deliver again
local SOUGHT = LANES .. ':sought' -- set: the keys of which a selector was refused a message
local CLOCKS = LANES .. ':clocks' -- hash: key -> <ms when its hold ends>:<its bucket, or nothing>
local IDLE = LANES .. ':idle' -- sorted set: key, scored by the ms from which its value in CLOCKS has no effect

-- Forgets all messages of the lanes. The holds and buckets of the keys stay.
local function empty_lanes()
  redis.call('UNLINK', LINED, PLACES, BUSY, TURNS, WAKES, SOUGHT)
end
