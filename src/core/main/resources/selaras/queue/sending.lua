-- Stores the messages of several calls (queue/partition) in a queue or a topic, after it has checked their request ids,
-- their deduplication ids and the fence. Each message is stored or refused on its own.
local answers = require 'store/answers'
local arguments = require 'store/arguments'
local partition = require 'queue/partition'

local COMMON = 4 -- the number of common arguments

-- Returns the id of the message that was stored under this deduplication id, or nil if there is none. An id from
-- before a purge of all messages or a deletion of the queue does not count.
local function twin_of(p, dedup)
  local twin = redis.call('GET', dedup)
  if not twin then
    return nil
  end
  local sequence, base, purged = unpack(redis.call('HMGET', p.COUNTS, 'sequence', 'base', 'purged'))
  local gone = sequence and (purged or base) or not sequence and redis.call('GET', p.GONE)
  local is_of_before = gone and tonumber(string.match(twin, '^%d+')) <= tonumber(gone)
  return not is_of_before and twin or nil
end

-- Returns for each call a text with commas between the results: for each message its id, 'duplicate' and the id of the
-- message that was stored before, 'full', 'superseded', or 'stale' and the newest token. An answer is remembered unless
-- all its messages were refused. If an earlier attempt had another span, the text may have only the first result.
-- open  queue/append or topic/append
-- keys  after those of the partition: the fence, if there is a token. Of each call: the key of each answer; then, if
--       deduplication ids are remembered, for each message the key of its id, or the key that is never written
-- args  the named arguments, and those of store/fence. Of each call: the random part of each id, the extras of each
--       message or '', the content of each (queue/message), and the delay of each in ms if there are delays
-- The named arguments are the limits of queue/append, and:
--   each        the number of messages of a call
--   span        the number of messages of an answer: those of the call, or 1
--   answer_ms   how long the answers are remembered
--   dedup_ms    how long deduplication ids are remembered; missing if no message has one
--   has_delays
return function(open, keys, args)
  local p, request = partition.open(keys), arguments(args[1])
  local seen_elsewhere, token, fence_ms = args[2], args[3], args[4]
  local each, span = request.each, request.span
  local messages = (#args - COMMON) / (request.has_delays and 4 or 3)
  local calls = messages / each
  local ALL_EXTRAS, CONTENTS, DELAYS = COMMON + messages, COMMON + 2 * messages, COMMON + 3 * messages
  local ANSWERS = partition.KEYS + (token == '' and 0 or 1)
  local DEDUPS = ANSWERS + messages / span

  local append, finish = open(p, request)
  local newer -- the newest token if it is newer than that of the calls, else false; nil before the check

  -- Returns the result of a message, and whether that is to be remembered.
  local function store(i)
    local dedup = request.dedup_ms and keys[DEDUPS + i] ~= keys[partition.KEYS] and keys[DEDUPS + i]
    local twin = dedup and twin_of(p, dedup)
    if twin then
      return 'duplicate ' .. twin, true
    end
    if newer == nil and token ~= '' then
      newer = require('store/fence').show(keys[ANSWERS], seen_elsewhere, token, fence_ms) or false
    end
    if newer then
      return 'stale ' .. newer, false
    end
    local due = request.has_delays and p.now + args[DELAYS + i] or p.now
    local id = append(args[COMMON + i], args[ALL_EXTRAS + i], args[CONTENTS + i], due)
    if id and dedup then
      redis.call('SET', dedup, id, 'PX', request.dedup_ms)
    end
    return id or 'full', id
  end

  local known, keep_answer = answers.recall(keys, ANSWERS + 1, DEDUPS)
  local results, out = {}, {}

  local function store_span(first)
    local is_kept = false
    for place = 1, span do
      local result, is_lasting = store(first + (place - 1) * calls)
      results[place], is_kept = result, is_kept or is_lasting
    end
    local answer = span == 1 and results[1] or table.concat(results, ',')
    if is_kept then
      keep_answer(first, answer, request.answer_ms)
    end
    return answer
  end

  for call = 1, calls do
    local is_known_as_whole = known[call] and (known[call] == 'superseded' or string.find(known[call], ',', 1, true))
    out[call] = known[call] or store_span(call)
    if span < each and not is_known_as_whole then
      local parts = {out[call]}
      for first = call + calls, messages, calls do
        parts[#parts + 1] = known[first] or store_span(first)
      end
      out[call] = table.concat(parts, ',')
    end
  end
  finish()
  return out
end
