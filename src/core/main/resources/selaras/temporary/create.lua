-- Creates a temporary queue or topic.
-- Returns 'done', or the refusal of temporaries.lua
local temporaries = require 'temporary/temporaries'

local t = temporaries.open(KEYS)
local name, principal, lease_ms = ARGV[1], ARGV[2], ARGV[3]
local is_topic = ARGV[4] == '1'
local most, share = tonumber(ARGV[5]), tonumber(ARGV[6]) -- the maximum numbers of all and of the principal's

if redis.call('ZSCORE', t.LEASES, name) then
  return 'done'
end
local refused = temporaries.refusal(t, principal, 1, most, share)
if refused then
  return refused
end
temporaries.add(t, name, principal, t.now + lease_ms)
if is_topic then
  redis.call('SADD', t.TOPICS, name)
end
return 'done'
