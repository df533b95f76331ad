-- Uses    queue/prelude

-- Returns a set of the messages in FRESH that has all of them from one sequence to another. FRESH is sorted.
local function fresh_between(first, last)
  local low, high = 0, redis.call('LLEN', FRESH)
  while low < high do
    local middle = math.floor((low + high) / 2)
    if redis.call('LINDEX', FRESH, middle) - first < 0 then
      low = middle + 1
    else
      high = middle
    end
  end
  local set = {}
  for _, seq in ipairs(redis.call('LRANGE', FRESH, low, low + last - first)) do
    set[seq] = true
  end
  return set
end
