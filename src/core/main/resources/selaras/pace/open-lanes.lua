-- Lets a consume call take its messages by the lanes.
-- Uses    pace/tend
-- Returns false if the partition has no lanes, or else a table with the functions below. Its field is_behind says
--         whether a message may be ready although first has returned none
local wanted = ARGV[1] -- see tend_lanes

local filed = tend_lanes(wanted)
if not filed then
  return false
end
local lanes = {is_behind = false, close = announce_next_wake}

-- Returns whether no earlier message of a lane can be missing in it.
local function is_in_reach(seq, score)
  return not (filed.rank and score > filed.rank) and tonumber(seq) <= filed.sorted
end

-- Returns the first message of the key whose turn it is, and its score in AGAIN; or false.
function lanes.first()
  for _ = 1, KEYS_AT_ONCE do
    local key = redis.call('ZRANGE', TURNS, '0', '0')[1]
    if not key or filed.leases then
      lanes.is_behind = filed.has_more
      return false
    end
    local place = first_place(key)
    local seq = place and select(2, unpack_place(place))
    local score = seq and tonumber(redis.call('ZSCORE', AGAIN, seq) or '')
    if score and not is_in_reach(seq, score) then
      move(seq, key, place, false) -- tend.lua files it again, after the earlier ones
    elseif score and place == place_of(key, seq, score) then
      return seq, score
    elseif seq then -- this call has taken the message, but not delivered it
      move(seq, key, place, score and place_of(key, seq, score))
    end
    line_up(key)
  end
  lanes.is_behind = true
  return false
end

-- Returns whether the key of a message may have a delivery out of turn.
function lanes.admits(seq, is_selected)
  local key = key_of(seq, redis.call('HGET', PLACES, seq))
  local is_free = not filed.leases and free_at(key) <= now
    and not (is_selected and redis.call('SISMEMBER', SOUGHT, key) == 1) -- its earlier matches come first
  if is_selected and filed.leases then
    redis.call('UNLINK', RETURNS) -- the search comes back to this message
  elseif is_selected and not is_free then
    redis.call('SADD', SOUGHT, key)
  end
  return is_free
end

-- Counts a delivery for its key.
function lanes.charge(seq, key, is_leased)
  move(seq, key, redis.call('HGET', PLACES, seq), is_leased and place_of_lease(key))
  if limits.rate and key ~= '' then
    local held_until, bucket = read_clock(key)
    write_clock(key, held_until, pack_bucket(permits_in(limits.rate, bucket) - 1))
  end
  line_up(key, true)
end

return lanes
