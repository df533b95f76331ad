-- Writes an entry and makes the writer its only holder.
-- Returns the result of once.lua with this response: the change number, or 0 after a conflict;
-- 'written'|'conflict'; the version; the state M|I.
local change = require 'cache/change'
local change_once = require 'cache/once'
local marks = require 'cache/mark'

local ENTRY, PARTITION = KEYS[1], KEYS[2] -- see read.lua and change.lua
local key = ARGV[1] -- as the client named it
local node = ARGV[2] -- the writing node
local ticket = ARGV[3] -- the ticket of its copy, or '' if it will not store one
local changes = ARGV[4] -- the channel for changes
local invalidations = ARGV[5] -- the channel for invalidations
local value = ARGV[6]
local ttl_ms = ARGV[7] -- the time to live, or ''
-- The version that the entry must have, or '' for any. With 0 the key must be absent. With the version of an absence,
-- the key must not have been changed since it was found absent.
local if_version = ARGV[8]
local answer_ms = ARGV[9] -- how long the response is remembered, or '' without a request id

return change_once(KEYS, ARGV, answer_ms, function(current)
  local existed = current > 0
  if if_version ~= '' and tonumber(if_version) ~= current
      and (existed or tonumber(if_version) ~= marks.absent_version(PARTITION, key)) then
    return 0, {0, 'conflict', current, 'I'}
  end
  local version = (existed and current or change.floor_of(PARTITION)) + 1
  local holders = ticket == '' and '' or node .. ':' .. ticket
  redis.call('HSET', ENTRY, 'v', value, 'n', version, 'h', holders)
  if ttl_ms == '' then
    redis.call('PERSIST', ENTRY)
  else
    redis.call('PEXPIRE', ENTRY, ttl_ms)
    change.raise_floor(PARTITION, version)
  end
  local sequence = change.publish(PARTITION, key, node, changes, invalidations, existed)
  return existed and 1 or 0, {sequence, 'written', version, ticket == '' and 'I' or 'M'}
end)
