-- Records how far subscriptions have got, removes the messages that all have passed, and reads their next messages.
-- Positions only move forward, so any number of forwarders may call this, however late.
--   ids, seqs, states  of each subscription with news: its id, the sequence of the last message that it has passed,
--                      and its state. Unless that is 'ok', no messages are read for it
--   discarded          of each, how many of its latest copies had no queue
--   max, bytes_max     the limits of the messages for one position. After that size, at most one more position is read
-- Returns 0 if nothing is left of the topic; else for each position a list of three: the id, the last number (or 0)
--         and the overflow of each subscription there; the messages that follow (log.read); and 1 if
--         these end with the latest message, else 0. A last element 1 says that there are losses to report
local log = require 'topic/log'

local p = log.open(args)

-- Returns the number of the last message up to a sequence. The forwarder cannot tell it: if Redis has lost the messages
-- that it has passed, new ones have their numbers.
local numbers = {}
local function number_at(seq)
  if not numbers[seq] then
    local following = redis.call('XRANGE', p.LOG, seq .. '-1', '+', 'COUNT', 1)[1]
    numbers[seq] = following and following[2][2] - 1 or p.published
  end
  return numbers[seq]
end

-- topic/sift removes no message that such a subscription still needs, so a gap before it is a loss.
local function wants_all(it)
  local definition = cjson.decode(redis.call('HGET', p.SUBSCRIPTIONS, it.id) or '{}')
  local attributes = definition.attributes or {}
  attributes['selaras.drops_oldest'] = nil
  return definition.filter == '' and not next(attributes)
end

-- Moves a position, and counts the messages that it passes although they are not in the log.
-- length  an upper bound of the entries after the position
local function pass(it, seq, number, length)
  local last = it.last or p.published
  if length < last - it.number and wants_all(it) then
    local found = #redis.call('XRANGE', p.LOG, it.seq .. '-1', seq .. '-0')
    require('queue/losses').add(p, math.min(number, last) - it.number - found)
  end
  it.seq, it.number = seq, number
  log.write_position(p, it)
end

local rests, length = {}, args.ids[1] and redis.call('XLEN', p.LOG)
for i, id in ipairs(args.ids) do
  local it, seq, state = log.position(p, id), args.seqs[i], args.states[i]
  rests[id] = state ~= 'ok'
  if it and tonumber(seq) > tonumber(it.seq) then
    it.state = state
    require('queue/discards').add(p, 'no_queue', it.last and 0 or tonumber(args.discarded[i]))
    pass(it, seq, number_at(seq), length)
  elseif it and it.state ~= state and it.number < p.published then
    it.state = state
    log.write_position(p, it)
  end
end
local positions = log.all_positions(p)
if not log.trim(p, positions) then
  return 0
end

-- Of the subscriptions of one queue only the oldest gets messages, so that these arrive in order.
local oldest = {}
for _, it in ipairs(positions) do
  local other = oldest[it.queue]
  oldest[it.queue] = (not other or (it.last or math.huge) < (other.last or math.huge)) and it or other
end
local groups, at = {}, {}
for _, it in pairs(oldest) do
  if it.number < p.published and not rests[it.id] then
    if not at[it.seq] then
      at[it.seq] = {seq = it.seq, number = it.number, members = {}}
      groups[#groups + 1] = at[it.seq]
    end
    table.insert(at[it.seq].members, it)
  end
end
table.sort(groups, function(a, b) return a.number > b.number end) -- none waits for one that is further behind

-- Returns by how many messages the queue may exceed its depth, or -1 for the default depth of topics. A queue that has
-- left takes what waits for it, so that it holds up no publisher. But it takes no more however often it comes and goes.
local function overflow(it)
  local has_left = it.last and redis.call('HEXISTS', p.CURRENT, it.queue) == 0
  return has_left and tonumber(redis.call('HGET', p.COUNTS, 'depth_max') or -1) or 0
end

local count = log.fitting(p, args.max, args.bytes_max)
local out, bytes = {}, 0
for _, group in ipairs(groups) do
  if bytes > args.bytes_max and out[2] then
    break
  end
  local messages, size = log.read(p, group.seq, count)
  bytes = bytes + size
  local members, first = {}, tonumber(messages[1] or p.published + 1)
  for _, it in ipairs(group.members) do
    local is_done = first > (it.last or p.published) -- the messages that it waits for were sifted or lost
    if is_done then
      pass(it, it.seq, it.last or p.published, 0)
    end
    if it.last or not is_done then -- its successor needs another round
      members[#members + 1] = {it.id, it.last or 0, overflow(it)}
    end
  end
  local is_last = tonumber(messages[#messages - 1] or p.published) >= p.published
  out[#out + 1] = members[1] and {members, messages, is_last and 1 or 0} or nil
end
if not out[1] then
  redis.call('HDEL', p.COUNTS, 'awake')
end
out[#out + 1] = p.has_losses and 1 or nil
return out
