-- Does the pending work of the lanes, for a script that delivers nothing.
-- Uses    pace/tend
-- Returns 1 if work is left, else 0
local wanted = ARGV[1] -- see tend_lanes

local filed = tend_lanes(wanted)
if filed then
  announce_next_wake()
end
return filed and filed.has_more and 1 or 0
