-- Removes messages that no subscription wants, and reads the next ones to be judged.
-- ARGV    after the common ones, the sequence of each message to remove
-- Returns a list with the id, the number and the last number (or 0) of each subscription; and a list with the number
--         and the text of each message that was read
local log = require 'topic/log'

local p = log.open(KEYS)
local most = tonumber(ARGV[1]) -- the maximum number of messages to read
local bytes_max = tonumber(ARGV[2]) -- their maximum size
local after = ARGV[3] -- the sequence after which they follow, or '' to read none
local UNWANTED = 3

local entries, ids = {}, {}
for i = UNWANTED + 1, #ARGV do
  ids[#ids + 1] = ARGV[i] .. '-0'
  entries[#entries + 1] = redis.call('XRANGE', p.LOG, ids[#ids], ids[#ids])[1]
end
log.subtract(p, entries)
require('store/call-with-all')('XDEL', p.LOG, ids)

local positions, messages = {}, {}
for i, it in ipairs(log.all_positions(p)) do
  positions[i] = {it.id, it.number, it.last or 0}
end
if after ~= '' then
  local count = log.fitting(p, most, bytes_max)
  for _, entry in ipairs(redis.call('XRANGE', p.LOG, after .. '-1', '+', 'COUNT', count)) do
    messages[#messages + 1] = entry[2][2]
    messages[#messages + 1] = entry[2][4]
  end
end
return {positions, messages}
