-- Reads an entry for a node and enters the node among the holders of a copy.
-- Returns {number of the partition's last change, value, version, remaining time to live in ms or -1, state E|S|I},
-- or {number of the partition's last change, version of the absence} if the entry is absent.
local ENTRY = KEYS[1] -- a hash with v (value), n (version), h (holders: node:ticket,node:ticket)
local PARTITION = KEYS[2] -- see change.lua
local key = ARGV[1] -- as the client named it
local node = ARGV[2] -- the reading node
local ticket = ARGV[3] -- the ticket of its copy, or '' if it will not store one
local loads = ARGV[4] -- the channel for loads, by which the only holder learns that there is another one

local sequence = tonumber(redis.call('HGET', PARTITION, 's') or 0)
local entry = redis.call('HMGET', ENTRY, 'v', 'n', 'h')
if not entry[1] then
  return {sequence, require('cache/mark').absent_version(PARTITION, key)}
end
local answer = {sequence, entry[1], tonumber(entry[2]), redis.call('PTTL', ENTRY), 'I'}
if ticket == '' then
  return answer
end
local own = node .. ':'
local holders = {own .. ticket}
for holder in string.gmatch(entry[3] or '', '[^,]+') do
  if string.sub(holder, 1, #own) ~= own then
    holders[#holders + 1] = holder
  end
end
redis.call('HSET', ENTRY, 'h', table.concat(holders, ','))
answer[5] = #holders > 1 and 'S' or 'E'
if #holders == 2 then
  -- only in this case can the other holder's copy be in state M or E
  redis.call('PUBLISH', loads, key .. '|' .. node)
end
return answer
