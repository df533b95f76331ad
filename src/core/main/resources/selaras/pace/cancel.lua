-- Cancels a message that is ready, delayed, or waits behind another one with its key.
-- Returns 'cancelled', 'in flight' or 'not found'; or a cursor, with which the caller has to call again
local leases = require 'queue/leases'
local states = require 'queue/states'
local texts = require 'queue/texts'

local p = require('queue/partition').open(KEYS)
local ANSWER = KEYS[3]
local name = ARGV[1] -- the name of the message as it is in the extras, or ''
local seq, random = ARGV[2], ARGV[3] -- the parts of its id, if no name is given
local cursor = ARGV[4] -- '' at first
local answer_ms = ARGV[5] -- how long the answer is remembered

-- Looks in one page of NEXT for the message before this one in its chain. Returns nil if it is found, else a cursor.
local function find_and_record_leader()
  local PAGE = 2000
  local page, start = redis.call('HSCAN', p.NEXT, cursor == '' and '0' or cursor, 'COUNT', PAGE), seq .. ':'
  for i = 1, #page[2], 2 do
    if string.sub(page[2][i + 1], 1, #start) == start then
      states.record_leader(p, seq, page[2][i])
      return nil
    end
  end
  return page[1]
end

local known = redis.call('GET', ANSWER)
if known then
  return known
end
seq = name == '' and seq or require('queue/names').find(p, name)
local outcome = 'cancelled'
if not (name == '' and texts.find(p, seq, random) or name ~= '' and seq and texts.exists(p, seq)) then
  outcome = 'not found'
elseif select(2, leases.find(p, seq, name == '' and leases.all_batched(p) or {})) then
  outcome = 'in flight'
else
  local is_found = redis.call('ZSCORE', p.AGAIN, seq) or redis.call('ZSCORE', p.DELAYED, seq)
    or redis.call('ZSCORE', p.FOLLOWS, seq) or cursor == '' and states.take_if_fresh(p, seq)
  local next_cursor = not is_found and redis.call('EXISTS', p.NEXT) == 1 and find_and_record_leader()
  if next_cursor then
    return next_cursor
  end
  states.remove(p, {seq}, 'cancelled')
end
redis.call('SET', ANSWER, outcome, 'PX', answer_ms)
return outcome
