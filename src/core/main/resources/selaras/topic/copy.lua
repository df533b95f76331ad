-- Appends copies of a topic's messages to a partition of a queue, in order, until it is full. The partition remembers
-- the sequence of the last one, and skips all up to there. So a copy is stored once, however often it is sent. Besides
-- the limits of queue/append, it has these arguments:
--   LAST_COPY     the sequence in the topic of the last copy for this subscription
--   seqs, dues    of each copy: its sequence in the topic, and the time in ms when its delay ends, or 0
--   randoms, extras, contents  as in queue/produce
--   drops_oldest  whether a full partition makes room
-- Returns how many of the copies the partition has got or dropped, now or before
local bytes = require 'queue/bytes'
local message = require 'queue/message'

local p = require('queue/partition').open(args)
local KEPT_MS = '2592000000' -- 30 days; longer than any forwarder may pause between storing copies and recording that

local last, got = redis.call('GET', args.LAST_COPY) or '0', 0
while args.seqs[got + 1] and tonumber(args.seqs[got + 1]) <= tonumber(last) do
  got = got + 1
end

local limits = args
if args.drops_oldest and got < #args.seqs then
  local usage = bytes.recount_if_full(p, args.bytes_max)
  local all = args.bytes_max > 0 and args.bytes_max or math.huge
  local kept, left = 0, all -- the newest copies that fit are kept
  for i = #args.seqs, got + 1, -1 do
    local own = message.OVERHEAD + #message.pack(args.randoms[i], p.now_text, '') + #args.extras[i] + #args.contents[i]
    if kept == args.depth_max or kept > 0 and own > left then
      break
    end
    kept, left = kept + 1, left - own
  end
  if args.is_share and usage.paged and args.bytes_max > 0 then
    -- At its share, a paged partition drops as many bytes as it gets. That frees memory only when the newer texts can
    -- take the place on the disks, so it may have twice its share meanwhile.
    local used = bytes.limited(p, usage, args)
    left = used >= all and used < 2 * all and usage.bytes - (all - left) or math.huge
    limits = setmetatable({bytes_max = 2 * all}, {__index = args})
  end
  local dropped = require('queue/expiry').remove_oldest(p, args.depth_max - kept, left)
  usage = bytes.usage(p)
  local room = bytes.room(usage.count, bytes.limited(p, usage, args), args.depth_max, limits.bytes_max)
  local skipped = #args.seqs - got - math.max(0, math.min(kept, room))
  if dropped + skipped > 0 then
    redis.call('HINCRBY', p.COUNTS, 'dropped', dropped + skipped)
  end
  got = got + skipped
end

local append, finish = require('queue/append')(p, limits)
for i = got + 1, #args.seqs do
  if not append(args.randoms[i], args.extras[i], args.contents[i], math.max(p.now, args.dues[i])) then
    break
  end
  got = i
end
finish()
if got > 0 then
  last = tonumber(args.seqs[got]) > tonumber(last) and args.seqs[got] or last
  redis.call('SET', args.LAST_COPY, last, 'PX', KEPT_MS)
end
return got
