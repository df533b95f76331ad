-- Creates a temporary queue or topic.
-- Uses    temporary/adding
-- Returns 'done', or the refusal of adding.lua
local name, principal, lease_ms = ARGV[1], ARGV[2], ARGV[3]
local is_topic = ARGV[4] == '1'
local most, share = tonumber(ARGV[5]), tonumber(ARGV[6]) -- the maximum numbers of all and of the principal's

if redis.call('ZSCORE', LEASES, name) then
  return 'done'
end
local refused = refusal(principal, 1, most, share)
if refused then
  return refused
end
add(name, principal, now + lease_ms)
if is_topic then
  redis.call('SADD', TOPICS, name)
end
return 'done'
