-- Makes room in a partition for the copies of a subscription with drop_oldest.
-- The field drops of COUNTS exists once such a subscription has sent a copy. It has the ms when the partition last had
-- no room for a message of anybody else, or 0.
local bytes = require 'queue/bytes'
local expiry = require 'queue/expiry'
local memory = require 'pages/memory'
local states = require 'queue/states'

local dropping = {}
local AT_ONCE, REFUSING_MS = 2000, 60000

function dropping.note_refusal(p)
  if redis.call('HEXISTS', p.COUNTS, 'drops') == 1 then
    redis.call('HSET', p.COUNTS, 'drops', p.now_text)
  end
end

-- Returns whether a partition makes room when it is full, and has not refused anything lately.
function dropping.is_making_room(p)
  local refused = redis.call('HGET', p.COUNTS, 'drops')
  return refused and p.now - refused >= REFUSING_MS
end

local function oldest_ready_or_delayed(p)
  local ready, delayed = expiry.oldest_ready(p), redis.call('ZRANGE', p.DELAYED, '0', '0')[1]
  return ready and (not delayed or tonumber(ready) < tonumber(delayed)) and ready or delayed
end

-- Returns a function that finds a message which waits behind a leased one. It passes each lease only once.
local function followers(p)
  local leaders, i = nil, 1
  return function()
    leaders = leaders or redis.call('EXISTS', p.NEXT) == 1 and redis.call('ZRANGE', p.LEASED, '0', '-1') or {}
    while leaders[i] do
      local seq = states.unpack_next(redis.call('HGET', p.NEXT, leaders[i]))
      if seq and not redis.call('ZSCORE', p.LEASED, seq) then
        states.record_leader(p, seq, leaders[i])
        return seq
      end
      i = i + 1
    end
  end
end

local function is_half_dead(p, usage, limits)
  return usage.letters > 0 and (2 * usage.letters > limits.depth_max
    or limits.share and 2 * memory.of_letters(usage) > limits.share
    or limits.bytes_max > 0 and 2 * (redis.call('HGET', p.COUNTS, 'dead_bytes') or 0) > limits.bytes_max)
end

local function remove_first_letter(p)
  local seq = redis.call('ZRANGE', p.DEAD, '0', '0')[1]
  local letter = seq and require('queue/texts').letter(p, seq)
  if letter then
    states.remove_letters(p, {letter})
  elseif seq then
    states.lose_letters(p, {seq})
  end
  return seq
end

-- Removes the oldest of what no consumer holds, until the rest is within two limits. Dead letters go first while they
-- take more than half of the partition, and otherwise last. Returns how many it has removed, AT_ONCE at most.
local function remove_oldest(p, limits, count_max, bytes_max)
  local next_follower = followers(p)
  for removed = 0, AT_ONCE - 1 do
    local usage = bytes.usage(p)
    if usage.count <= count_max and usage.bytes <= bytes_max then
      return removed
    elseif not (is_half_dead(p, usage, limits) and remove_first_letter(p)) then
      local seq = oldest_ready_or_delayed(p) or next_follower()
      if seq then
        require('queue/lifecycle').remove(p, {seq}, 'dropped')
      elseif not remove_first_letter(p) then
        return removed
      end
    end
  end
  return AT_ONCE
end

-- Returns how many of the last copies fit into an empty partition, and their bytes. The very last one always does.
local function newest_that_fit(sizes, limits)
  local count, size = 0, 0
  for i = #sizes, 1, -1 do
    if count == limits.depth_max or count > 0 and limits.bytes_max > 0 and size + sizes[i] > limits.bytes_max then
      break
    end
    count, size = count + 1, size + sizes[i]
  end
  return count, size
end

-- Drops old messages, and returns how many of the last copies are to be stored whatever the limits; the others count
-- as dropped. That includes the newest one, even if consumers hold all else. A partition far beyond its limit takes
-- several calls to shrink. Returns 0 if the copies have to wait.
-- sizes   the bytes of each copy
-- limits  see queue/append
function dropping.make_room(p, sizes, limits)
  redis.call('HSETNX', p.COUNTS, 'drops', '0')
  local usage = memory.recount_if_full(p, limits)
  if limits.share and limits.counts_texts and not usage.paged then -- the share is then a limit in bytes like any other
    local lower = limits.bytes_max > 0 and math.min(limits.bytes_max, limits.share) or limits.share
    limits = {depth_max = limits.depth_max, bytes_max = lower}
  end
  local bytes_max, kept, size = limits.bytes_max, newest_that_fit(sizes, limits)
  local bytes_left = bytes_max > 0 and bytes_max - size or math.huge
  if limits.share and memory.is_full(p, usage, limits) then
    -- At its share, a paged partition drops as many bytes as it gets. That frees memory only when the newer texts can
    -- take the place on the disks, so it may have twice its share meanwhile. Beyond that, copies wait for the pager.
    if memory.used(p, usage, limits) >= 2 * limits.share and memory.lasting(p, usage, limits) < limits.share then
      dropping.note_refusal(p)
      return 0
    end
    bytes_left = math.min(bytes_left, usage.bytes - size)
  end
  local removed = remove_oldest(p, limits, limits.depth_max - kept, bytes_left)
  if removed < AT_ONCE then
    usage = bytes.usage(p)
    kept = math.max(1, math.min(kept, bytes.room(usage.count, usage.bytes, limits.depth_max, bytes_max)))
  end
  if removed + #sizes > kept then
    redis.call('HINCRBY', p.COUNTS, 'dropped', removed + #sizes - kept)
    require('queue/discards').add(p, 'dropped', removed + #sizes - kept)
  end
  return kept
end

return dropping
