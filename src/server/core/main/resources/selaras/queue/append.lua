-- Numbers new messages, and appends those to a partition for which it has room.
local integer = require 'store/integer'
local memory = require 'pages/memory'
local message = require 'queue/message'
local states = require 'queue/states'
local texts = require 'queue/texts'

-- A message that had the name of a new one is removed, unless it is leased or the new one is a unique job.
local function take_over_name(p, it)
  local earlier = require('queue/names').find(p, it.name)
  if earlier then
    texts.drop_names(p, {earlier})
  end
  require('queue/names').give(p, it.seq, it.name)
  if earlier and not it.is_unique and not redis.call('ZSCORE', p.LEASED, earlier) and texts.exists(p, earlier) then
    require('queue/lifecycle').remove(p, {earlier}, 'replaced')
  end
end

local function store(p, messages, usage, by_key, latest_id)
  states.store_texts(p, messages, usage, by_key)
  local plain = {}
  for _, it in ipairs(messages) do
    plain[#plain + 1] = states.store(p, it, usage, by_key)
    if it.name then
      take_over_name(p, it)
    end
  end
  if plain[1] then
    require('queue/fresh').append(p, plain, usage.paged)
    p:announce(latest_id)
  end
  if usage.lanes then
    require('pace/filing').catch_up(p)
  end
end

-- Returns two functions. The first takes the random part of an id, extras or '', a content (queue/message), the time
-- in ms when the delay ends, and whether it is a unique job. It returns the id of the message, or nil if the partition
-- is full. The second stores all of these messages at once. A third value says for how many the partition has room,
-- which dead letters take too.
-- limits  depth_max: the maximum number of messages; bytes_max: the limit in bytes, or 0; by_key: whether the queue is
--         ordered by key; only_if_used: whether a partition that is new or was removed counts as full; has_room:
--         whether the caller has made room; sender: see queue/charges; and those of pages/memory, if it has a quota
return function(p, limits)
  local usage = memory.recount_if_full(p, limits)
  local room = limits.only_if_used and not usage.size and 0 or limits.has_room and math.huge
    or math.min(limits.depth_max - usage.count, memory.is_at_limit(p, usage, limits) and 0 or math.huge)
  if room <= 0 then
    require('topic/dropping').note_refusal(p)
  end
  usage.share, usage.sender = limits.share, limits.sender
  local messages, last, latest_id = {}, nil, nil

  local function append(random, extras, content, due, is_unique)
    if #messages >= room then
      return nil
    end
    last = (last or usage.sequence or require('queue/bytes').start_sequence(p)) + 1
    local seq = integer(last)
    extras = extras ~= '' and message.with_expiry(extras, p.now) or extras
    local packed = message.pack(random, p.now_text, content)
    messages[#messages + 1] = {seq = seq, packed = packed, extras = extras, due = due, is_unique = is_unique}
    latest_id = seq .. '-' .. random
    return latest_id
  end

  return append, function()
    if latest_id then
      store(p, messages, usage, limits.by_key, latest_id)
    end
  end, room
end
