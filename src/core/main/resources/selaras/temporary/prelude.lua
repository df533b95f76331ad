-- The common beginning of the scripts for temporaries. KEYS, all in the hash slot of the catalog:
--   1 leases     sorted set: name, scored by the time in ms when its lease ends. A temporary exists while it is here.
--                The queue of a named subscription has no lease of its own, and the score inf
--   2 ended      sorted set: name, scored by the time in ms when its data is removed a second time. That removes what
--                late calls have written, and what a node has left that died. The queue of a durable subscription
--                ends here too
--   3 creators   hash: name -> the principal that has created it, or ''
--   4 counts     hash: principal -> the number of its temporaries
--   5 topics     set: the names of the temporary topics
--   6 links      sorted set: <queue><line feed><topic>, for each subscription that ends with its queue
--   7 named      hash: <d for durable, else n><name> -> JSON of a named subscription, with the members topic, filter,
--                durable, shared, queue, and the number of its consumers
--   8 consumers  hash: name of a consumer -> the field of its subscription in NAMED
--   9 sweeps     hash: latest -> ms of the latest sweep; resumes -> ms before which no lease ends
-- Uses    queue/clock
local LEASES, ENDED, CREATORS, COUNTS, TOPICS, LINKS, NAMED, CONSUMERS, SWEEPS = unpack(KEYS, 1, 9)

-- Returns the bounds of the links of a queue.
local function links_of(queue)
  return '[' .. queue .. '\n', '(' .. queue .. '\v'
end

local function read_named(field)
  local text = field and redis.call('HGET', NAMED, field)
  return text and cjson.decode(text)
end
