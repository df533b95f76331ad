-- Reads schedules in the order of their names.
-- Returns what schedules.list returns
local schedules = require 'schedule/schedules'

local s = schedules.open(KEYS)
local after = ARGV[1] -- the name after which the list begins, or ''
local most = ARGV[2] -- the maximum number of schedules

return schedules.list(s, redis.call('ZRANGEBYLEX', s.NAMES, '(' .. after, '+', 'LIMIT', 0, most), math.huge)
