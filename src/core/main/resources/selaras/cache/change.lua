-- Functions that number and publish the changes of a partition.
--
-- A partition is a hash with these fields: s, the number of its last change; f, a version at least as high as that
-- of every entry that was deleted or has expired; m0 to m1023, its marks (see mark.lua). Its key and the keys of all
-- its entries are in one hash slot.
local clock = require 'store/clock'
local marks = require 'cache/mark'

local change = {}

-- Gives the change its number and publishes the message about it. If the key existed, publishes an invalidation too.
-- The number is at least the time in ms, so a Redis that has lost its last changes does not use their numbers again.
-- It is not in a smaller unit than ms, because cjson keeps only 14 digits.
-- Returns the change number.
function change.publish(partition, key, sender, changes, invalidations, existed)
  local before = tonumber(redis.call('HGET', partition, 's') or 0)
  local sequence = math.max(before + 1, (clock.now()))
  redis.call('HSET', partition, 's', string.format('%.0f', sequence))
  marks.raise(partition, key, sequence)
  redis.call('PUBLISH', changes, string.format('%.0f|%.0f|', sequence, before) .. key .. '|' .. sender)
  if existed then
    redis.call('PUBLISH', invalidations, key .. '|' .. sender)
  end
  return sequence
end

function change.floor_of(partition)
  return tonumber(redis.call('HGET', partition, 'f') or 0)
end

-- Ensures that a new entry gets a higher version than this one, whose entry is deleted or can expire.
function change.raise_floor(partition, version)
  if version > change.floor_of(partition) then
    redis.call('HSET', partition, 'f', version)
  end
end

return change
