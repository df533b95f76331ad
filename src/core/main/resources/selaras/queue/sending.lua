-- Stores the messages of several calls (prelude.lua) in a queue or a topic, after it has checked their request ids,
-- their deduplication ids and the fence. Each message is stored or refused on its own.
-- Uses    queue/prelude, queue/clock, store/fence, store/answers

-- Returns the id of the message that was stored under this deduplication id, or nil if there is none. An id from
-- before a purge of all messages or a deletion of the queue does not count.
local function twin_of(dedup)
  local twin = redis.call('GET', dedup)
  if not twin then
    return nil
  end
  local sequence, base, purged = unpack(redis.call('HMGET', COUNTS, 'sequence', 'base', 'purged'))
  local gone = sequence and (purged or base) or not sequence and redis.call('GET', PREFIX .. 'gone')
  local is_of_before = gone and tonumber(string.match(twin, '^%d+')) <= tonumber(gone)
  return not is_of_before and twin or nil
end

-- Returns for each call a text with commas between the results: for each message its id, 'duplicate' and the id of the
-- message that was stored before, 'full', 'superseded', or 'stale' and the newest token. An answer is remembered unless
-- all its messages were refused. If an earlier attempt had another span, the text may have only the first result.
-- open  open_partition or open_topic
-- keys  after those of the partition: the fence, if there is a token. Of each call: the key of each answer; then, if
--       deduplication ids are remembered, for each message the key of its id, or ANSWER if it has none
-- args  after the common ones, of each call: the random part of each id, the extras of each message or '', the content
--       of each (message.lua), and the delay of each in ms if there are delays
local function send_all(open, keys, args)
  local each = tonumber(args[1]) -- the number of messages of a call
  local span = tonumber(args[2]) -- the number of messages of an answer: those of the call, or 1
  local limits = { -- see open_partition
    depth_max = tonumber(args[3]), bytes_max = tonumber(args[4]), by_key = args[5] == '1', only_if_used = args[9] == '1'
  }
  local answer_ms = args[6] -- how long the answers are remembered
  local dedup_ms = args[7] -- how long deduplication ids are remembered; 0 if no message has one
  local has_delays = args[8] == '1'
  local seen_elsewhere, token, fence_ms = args[10], args[11], args[12] -- see store/fence.lua
  local RANDOMS = 12 -- the number of common arguments

  local messages = (#args - RANDOMS) / (has_delays and 4 or 3)
  local calls, has_dedup = messages / each, dedup_ms ~= '0'
  local ALL_EXTRAS, CONTENTS, DELAYS = RANDOMS + messages, RANDOMS + 2 * messages, RANDOMS + 3 * messages
  local ANSWERS = PARTITION_KEYS + (token == '' and 0 or 1)
  local DEDUPS = ANSWERS + messages / span

  local append, finish = open(limits, messages)
  local newer -- the newest token if it is newer than that of the calls, else false; nil before the check

  -- Returns the result of a message, and whether that is to be remembered.
  local function store(i)
    local dedup = has_dedup and keys[DEDUPS + i] ~= ANSWER and keys[DEDUPS + i]
    local twin = dedup and twin_of(dedup)
    if twin then
      return 'duplicate ' .. twin, true
    end
    if newer == nil then
      newer = newer_token(keys[ANSWERS], seen_elsewhere, token, fence_ms) or false
    end
    if newer then
      return 'stale ' .. newer, false
    end
    local due = has_delays and now + args[DELAYS + i] or now
    local id = append(args[RANDOMS + i], args[ALL_EXTRAS + i], args[CONTENTS + i], due)
    if id and dedup then
      redis.call('SET', dedup, id, 'PX', dedup_ms)
    end
    return id or 'full', id
  end

  local known, keep_answer = recall_answers(keys, ANSWERS + 1, DEDUPS)
  local results, out = {}, {}

  local function store_span(first)
    local is_kept = false
    for place = 1, span do
      local result, is_lasting = store(first + (place - 1) * calls)
      results[place], is_kept = result, is_kept or is_lasting
    end
    local answer = span == 1 and results[1] or table.concat(results, ',')
    if is_kept then
      keep_answer(first, answer, answer_ms)
    end
    return answer
  end

  for call = 1, calls do
    local is_known_as_whole = known[call] and (known[call] == 'superseded' or string.find(known[call], ',', 1, true))
    out[call] = known[call] or store_span(call)
    if span < each and not is_known_as_whole then
      local answers = {out[call]}
      for first = call + calls, messages, calls do
        answers[#answers + 1] = known[first] or store_span(first)
      end
      out[call] = table.concat(answers, ',')
    end
  end
  finish()
  return out
end
