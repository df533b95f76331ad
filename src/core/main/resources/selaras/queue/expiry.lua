-- Decides which messages are removed although nobody has consumed them: by their time to live, by the retention of the
-- queue, or to make room. Each function that removes returns a count.
local bytes = require 'queue/bytes'
local message = require 'queue/message'
local states = require 'queue/states'
local texts = require 'queue/texts'

local expiry = {}

-- Returns the first and the last level of priority that AGAIN may have.
local function levels(p)
  if p:has('HAS_OPTIONS') then
    return -5, 4
  end
  return 0, 0
end

-- Returns the ready message of a level in AGAIN that comes after so many others.
local function ready_at(p, level, skipped)
  local from = level * message.LEVEL
  return redis.call('ZRANGEBYSCORE', p.AGAIN, from, from + message.LEVEL, 'LIMIT', skipped, 1)[1]
end

function expiry.remove_expired(p, at_most)
  local expired = redis.call('ZRANGEBYSCORE', p.EXPIRIES, '-inf', p.now_text, 'LIMIT', '0', at_most)
  states.expire(p, expired)
  return #expired
end

-- Removes the ready messages that were produced before a time. One whose delay has ended since then stays, however old
-- it is; younger ones behind it may have to go.
function expiry.remove_older(p, time, at_most)
  local function remove_if_old(seq)
    local is_old = seq and (message.produced(texts.head(p, seq)) or 0) < time
    if is_old then
      states.remove(p, {seq}, 'expired')
    end
    return is_old
  end

  local removed, first, last = 0, levels(p)
  while removed < at_most and remove_if_old(redis.call('LINDEX', p.FRESH, '0')) do
    removed = removed + 1
  end
  for level = first, last do
    local spared = 0
    while removed < at_most and spared < at_most do
      local seq = ready_at(p, level, spared)
      if seq and tonumber(redis.call('HGET', p.DUE, seq) or 0) >= time then
        spared = spared + 1
      elseif remove_if_old(seq) then
        removed = removed + 1
      else
        break
      end
    end
  end
  return removed
end

-- Returns the oldest ready message, whatever its priority, or false.
function expiry.oldest_ready(p)
  local oldest, first, last = redis.call('LINDEX', p.FRESH, 0), levels(p)
  for level = first, last do
    local seq = ready_at(p, level, 0)
    oldest = seq and (not oldest or tonumber(seq) < tonumber(oldest)) and seq or oldest
  end
  return oldest
end

local function record_a_follower(p)
  for _, leader in ipairs(redis.call('ZRANGE', p.LEASED, -20, -1)) do
    local seq = string.match(redis.call('HGET', p.NEXT, leader) or '', '^%d+')
    if seq and not redis.call('ZSCORE', p.LEASED, seq) then
      states.record_leader(p, seq, leader)
      return seq
    end
  end
end

-- Removes the oldest ready messages, whatever their priority, until the others are within two limits. If none is ready,
-- it removes those that wait behind leased ones.
function expiry.remove_oldest(p, count_max, bytes_max)
  local AT_ONCE = 2000
  for removed = 0, AT_ONCE - 1 do
    local usage = bytes.usage(p)
    local is_over = usage.count > count_max or usage.bytes > bytes_max
    local seq = is_over and (expiry.oldest_ready(p) or record_a_follower(p))
    if not seq then
      return removed
    end
    states.remove(p, {seq})
  end
  return AT_ONCE
end

return expiry
