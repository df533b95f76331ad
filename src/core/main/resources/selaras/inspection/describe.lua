-- Describes messages in any state, and changes nothing. It leaves out those that are gone.
-- Uses    inspection/leases, inspection/fresh, queue/dead-letters, pace/lanes, pace/stopped
-- Returns the last sequence that it has looked up, and
--         for each message a list: the message as message.lua shows it; its state; its latest error or ''; the ms since
--         it was produced, since its latest delivery, and until its lease or delay ends, each -1 if there is none;
--         the mark of its holder or ''; and what blocks it although it is ready, or ''
local bytes_max = tonumber(ARGV[1]) -- the size after which the list ends
local SEQUENCES = 1 -- after so many arguments comes the sequence of each message
local NO_TIME = -1

-- Returns the state of a message that is no dead letter, and when its lease or delay ends.
local function state_of(seq, meta, lease_end)
  if lease_end and is_in_transaction(meta) then
    return 'in_transaction'
  end
  local ends = lease_end or tonumber(redis.call('ZSCORE', DELAYED, seq) or '')
  if ends and ends >= now then
    return lease_end and 'in_flight' or 'delayed', ends
  elseif ends or not exists(NEXT) or redis.call('ZSCORE', AGAIN, seq) or fresh_between(seq, seq)[seq] then
    return 'ready'
  end
  local due = tonumber(redis.call('HGET', DUE, seq) or 0)
  return 'waiting', due >= now and due
end

local stopped_until = tonumber(redis.call('HGET', COUNTS, 'stopped') or 0)

-- Returns what keeps the ready messages with a key from the consumers, or ''.
local function obstacle_of(key)
  if stopped_until > now then
    return stopped_until == PAUSED and 'pause' or 'hold'
  end
  local free = exists(LANES) and free_at(key) or 0
  if free == math.huge then
    return 'key_in_flight_max'
  end
  return free <= now and '' or read_clock(key) > now and 'key_hold' or 'key_rate'
end

local function ago(time)
  return math.max(0, now - time)
end

local batches, out, bytes = all_batches(), {}, 0
for i = SEQUENCES + 1, #ARGV do
  local seq = ARGV[i]
  local letter = redis.call('HEXISTS', LETTERS, seq) == 1 and read_letter(seq)
  local packed = letter and letter.packed or redis.call('HGET', BODY, seq)
  if packed then
    local meta, lease_end = deliveries_of(seq, batches)
    local _, produced, key = unpack_message(packed)
    local state, ends = 'dead', nil
    if not letter then
      state, ends = state_of(seq, meta, lease_end)
    end
    local past, extras = letter or meta or {deliveries = 0, first = 0}, redis.call('HGET', EXTRAS, seq)
    local is_held = state == 'in_flight' or state == 'in_transaction'
    out[#out + 1] = {
      show_message(seq, past.deliveries, '', past.first, extras, packed),
      state,
      redis.call('HGET', ERRORS, seq) or '',
      ago(produced),
      past.last and ago(past.last) or NO_TIME,
      ends and ends - now or NO_TIME,
      is_held and holder_in(meta.token) or '',
      state == 'ready' and obstacle_of(key) or ''
    }
    bytes = bytes + #packed + (extras and #extras or 0)
    if bytes >= bytes_max then
      return {seq, out}
    end
  end
end
return {ARGV[#ARGV], out}
