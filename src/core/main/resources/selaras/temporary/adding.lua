-- Functions that add temporaries.
-- Uses    temporary/prelude

-- Returns 'too many', or 'share' if the principal has too many, or nil if there is room for so many more.
local function refusal(principal, more, most, share)
  if redis.call('ZCARD', LEASES) + more > most then
    return 'too many'
  end
  return (redis.call('HGET', COUNTS, principal) or 0) + more > share and 'share' or nil
end

local function add(name, principal, lease_end)
  redis.call('ZADD', LEASES, lease_end, name)
  redis.call('HSET', CREATORS, name, principal)
  redis.call('HINCRBY', COUNTS, principal, 1)
end
