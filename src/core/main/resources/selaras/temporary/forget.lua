-- Forgets what has ended, after the second removal of its data.
-- ARGV    the names
-- Returns 1
local temporaries = require 'temporary/temporaries'

local t = temporaries.open(KEYS)
for _, name in ipairs(ARGV) do
  redis.call('ZREM', t.ENDED, name)
  redis.call('ZREMRANGEBYLEX', t.LINKS, temporaries.links_of(name))
end
return 1
