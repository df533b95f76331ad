-- Reads schedules in the order of their names.
-- Uses    schedule/prelude
-- Returns what list_schedules returns
local after = ARGV[1] -- the name after which the list begins, or ''
local most = ARGV[2] -- the maximum number of schedules

return list_schedules(redis.call('ZRANGEBYLEX', NAMES, '(' .. after, '+', 'LIMIT', 0, most), math.huge)
