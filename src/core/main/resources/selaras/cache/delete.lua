-- Deletes an entry. A later entry of the same key gets a higher version.
-- Returns the result of once.lua with this response: the change number, or that of the last change of the
-- partition if the key was absent; 'deleted'|'absent'; the version of the deletion, or 0.
local change = require 'cache/change'
local change_once = require 'cache/once'
local marks = require 'cache/mark'

local ENTRY, PARTITION = KEYS[1], KEYS[2] -- see read.lua and change.lua
local key = ARGV[1] -- as the client named it
local node = ARGV[2] -- the deleting node
local changes = ARGV[3] -- the channel for changes
local invalidations = ARGV[4] -- the channel for invalidations
local answer_ms = ARGV[5] -- how long the response is remembered, or '' without a request id

return change_once(KEYS, ARGV, answer_ms, function(current)
  if current == 0 then
    -- a reader that found the key absent before this deletion may have loaded an old value elsewhere
    marks.raise(PARTITION, key, (require('store/clock').now()))
    return 0, {tonumber(redis.call('HGET', PARTITION, 's') or 0), 'absent', 0}
  end
  redis.call('DEL', ENTRY)
  change.raise_floor(PARTITION, current + 1)
  return 1, {change.publish(PARTITION, key, node, changes, invalidations, true), 'deleted', current + 1}
end)
