-- Forgets what has ended, after the second removal of its data.
-- Uses    temporary/prelude
-- ARGV    the names
-- Returns 1
for _, name in ipairs(ARGV) do
  redis.call('ZREM', ENDED, name)
  redis.call('ZREMRANGEBYLEX', LINKS, links_of(name))
end
return 1
