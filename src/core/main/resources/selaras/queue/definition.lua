-- Reads the definition of a queue.
-- Returns the definition, or '' if there is no such queue
local c = require('queue/catalog').open(KEYS)
local queue = ARGV[1] -- the name of the queue

return redis.call('HGET', c.DEFINITIONS, queue) or ''
