-- Returns the places, from 0, of those PARTITIONS that do not rest or are damaged. Each is given by its key COUNTS.
local rest = require 'queue/rest'

local found = {}
for i, key in ipairs(args.PARTITIONS) do
  local is_readable, is_resting = pcall(rest.is_resting, key)
  if not (is_readable and is_resting) then
    found[#found + 1] = i - 1
  end
end
return found
