-- Describes messages in any state, and changes nothing. It leaves out those that are gone.
-- Uses    inspection/leases, queue/dead-letters, queue/signs
-- Returns for each message a list: the message as message.lua shows it; its state; its latest error or ''; the ms since
--         it was produced, since its latest delivery, and until its lease or delay ends, each -1 if there is none; and
--         the mark of the program that holds it, or ''
local bytes_max = tonumber(ARGV[1]) -- the size after which the list ends
local SEQUENCES = 1 -- after so many arguments comes the sequence of each message
local NO_TIME = -1

-- FRESH is sorted.
local function is_fresh(seq)
  local low, high = 0, redis.call('LLEN', FRESH) - 1
  while low <= high do
    local middle = math.floor((low + high) / 2)
    local distance = redis.call('LINDEX', FRESH, middle) - seq
    if distance == 0 then
      return true
    elseif distance < 0 then
      low = middle + 1
    else
      high = middle - 1
    end
  end
  return false
end

-- Returns the state of a message that is no dead letter, and when its lease or delay ends.
local function state_of(seq, meta, lease_end)
  if lease_end and is_in_transaction(meta) then
    return 'in_transaction'
  end
  local ends = lease_end or tonumber(redis.call('ZSCORE', DELAYED, seq) or '')
  if ends and ends >= now then
    return lease_end and 'in_flight' or 'delayed', ends
  end
  local is_ready = ends or redis.call('EXISTS', NEXT) == 0 or redis.call('ZSCORE', AGAIN, seq) or is_fresh(seq)
  local due = not is_ready and tonumber(redis.call('HGET', DUE, seq) or '')
  return is_ready and 'ready' or 'waiting', due and due >= now and due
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
    local state, ends = state_of(seq, meta, lease_end)
    local past, extras = letter or meta or {deliveries = 0, first = 0}, redis.call('HGET', EXTRAS, seq)
    local is_held = state == 'in_flight' or state == 'in_transaction'
    out[#out + 1] = {
      show_message(seq, past.deliveries, '', past.first, extras, packed),
      letter and 'dead' or state,
      redis.call('HGET', ERRORS, seq) or '',
      ago((select(2, unpack_message(packed)))),
      past.last and ago(past.last) or NO_TIME,
      ends and ends - now or NO_TIME,
      is_held and program_of(meta.token) or ''
    }
    bytes = bytes + #packed + (extras and #extras or 0)
    if bytes >= bytes_max then
      break
    end
  end
end
return out
