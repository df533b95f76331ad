-- Appends copies of a topic's messages to a partition of a queue, in order, until it is full. The partition remembers
-- the sequence of the last one, and skips all up to there. So a copy is stored once, however often it is sent.
-- KEYS    after those of the partition, the mark: the sequence in the topic of the last copy for this subscription
-- ARGV    after the common ones, for each copy: its sequence in the topic, the random part of its id, its extras or '',
--         its content, and the time in ms when its delay ends, or 0
-- Returns how many of the copies the partition has got or dropped, now or before
local append_to = require 'queue/append'
local bytes = require 'queue/bytes'
local message = require 'queue/message'

local p = require('queue/partition').open(KEYS)
local depth_max, bytes_max = tonumber(ARGV[1]), tonumber(ARGV[2]) -- see queue/append
local by_key = ARGV[3] == '1'
local drops_oldest = ARGV[4] == '1' -- whether a full partition makes room
local COPIES, OF_COPY = 4, 5 -- the numbers of arguments before the first copy, and of each
local MARK = KEYS[3]
local MARK_MS = 30 * 86400000 -- longer than any forwarder may pause between storing copies and recording that

local mark, got = redis.call('GET', MARK) or '0', 0
local marked, to_skip = tonumber(mark), 0

if drops_oldest then
  bytes.recount_if_full(p, bytes_max)
  local new, kept, left = 0, 0, bytes_max > 0 and bytes_max or math.huge -- the newest copies that fit are kept
  for i = #ARGV - OF_COPY + 1, COPIES + 1, -OF_COPY do
    local own = message.OVERHEAD + #message.pack(ARGV[i + 1], p.now_text, '') + #ARGV[i + 2] + #ARGV[i + 3]
    if tonumber(ARGV[i]) > marked then
      if kept == new and kept < depth_max and (kept == 0 or own <= left) then
        kept, left = kept + 1, left - own
      end
      new = new + 1
    end
  end
  local dropped = new > 0 and require('queue/expiry').remove_oldest(p, depth_max - kept, left) or 0
  local usage = bytes.usage(p)
  local room = bytes.room(usage.count, usage.bytes, depth_max, bytes_max)
  to_skip = new - math.max(0, math.min(kept, room))
  if dropped + to_skip > 0 then
    redis.call('HINCRBY', p.COUNTS, 'dropped', dropped + to_skip)
  end
end

local limits = {depth_max = depth_max, bytes_max = bytes_max, by_key = by_key}
local append, finish = append_to(p, limits)
for i = COPIES + 1, #ARGV, OF_COPY do
  if tonumber(ARGV[i]) > marked then
    if to_skip > 0 then
      to_skip = to_skip - 1
    elseif not append(ARGV[i + 1], ARGV[i + 2], ARGV[i + 3], math.max(p.now, ARGV[i + 4])) then
      break
    end
    mark = ARGV[i]
  end
  got = got + 1
end
finish()
if got > 0 then
  redis.call('SET', MARK, mark, 'PX', string.format('%.0f', MARK_MS))
end
return got
