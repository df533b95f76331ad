-- Describes messages in any state, and changes nothing. It leaves out those that are gone.
-- Returns the last sequence that it has looked up, and
--         for each message a list: the message as queue/message shows it; its state; its latest error or ''; the ms
--         since it was produced, since its latest delivery, and until its lease or delay ends, each -1 if there is
--         none; the id of its holder or ''; and what blocks it although it is ready, or ''
local holder_in = require 'inspection/holder'
local lanes = require 'pace/lanes'
local leases = require 'queue/leases'
local limits = require 'pace/limits'
local listing = require 'queue/listing'
local message = require 'queue/message'
local partition = require 'queue/partition'
local texts = require 'queue/texts'

local p = partition.open(KEYS)
local bytes_max = tonumber(ARGV[1]) -- the size after which the list ends
local SEQUENCES = 1 -- after so many arguments comes the sequence of each message
local NO_TIME = -1

-- Returns the state of a message that is no dead letter, and when its lease or delay ends.
local function state_of(seq, meta, lease_end)
  if lease_end and leases.is_in_transaction(meta) then
    return 'in_transaction'
  end
  local ends = lease_end or tonumber(redis.call('ZSCORE', p.DELAYED, seq))
  if ends and ends >= p.now then
    return lease_end and 'in_flight' or 'delayed', ends
  elseif ends or not partition.has(p, 'NEXT') or redis.call('ZSCORE', p.AGAIN, seq)
    or listing.fresh_after(p, seq - 1, 1)[1] == seq then
    return 'ready'
  end
  local due = tonumber(redis.call('HGET', p.DUE, seq) or 0)
  return 'waiting', due >= p.now and due
end

local stopped_until = limits.stopped_until(p)

-- Returns what keeps the ready messages with a key from the consumers, or ''.
local function obstacle_of(key)
  if stopped_until > p.now then
    return stopped_until == limits.PAUSED and 'pause' or 'hold'
  end
  local free = partition.has(p, 'LANES') and lanes.free_at(p, key) or 0
  if free == math.huge then
    return 'key_in_flight_max'
  end
  return free <= p.now and '' or lanes.read_clock(p, key) > p.now and 'key_hold' or 'key_rate'
end

local function ago(time)
  return math.max(0, p.now - time)
end

local batched, out, bytes = leases.all_batched(p), {}, 0
for i = SEQUENCES + 1, #ARGV do
  local seq = ARGV[i]
  local letter = texts.letter(p, seq)
  local packed = letter and letter.packed or texts.get(p, seq)
  if packed then
    local meta, lease_end = leases.find(p, seq, batched)
    local _, produced, key = message.unpack(packed)
    local state, ends = 'dead', nil
    if not letter then
      state, ends = state_of(seq, meta, lease_end)
    end
    local past, extras = letter or meta or {deliveries = 0, first = 0}, texts.extras(p, seq)
    local is_held = state == 'in_flight' or state == 'in_transaction'
    out[#out + 1] = {
      message.show(seq, past.deliveries, past.first, extras, packed),
      state,
      texts.error(p, seq),
      ago(produced),
      past.last and ago(past.last) or NO_TIME,
      ends and ends - p.now or NO_TIME,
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
