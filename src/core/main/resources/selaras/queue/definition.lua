-- Reads the definition of a queue.
-- Uses    queue/catalog
-- Returns the definition, or '' if there is no such queue
local queue = ARGV[1] -- the name of the queue

return redis.call('HGET', DEFINITIONS, queue) or ''
