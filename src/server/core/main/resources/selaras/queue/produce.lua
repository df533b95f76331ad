-- Stores the messages of several calls in a queue, or in a topic if is_topic, after it has checked their request ids,
-- their deduplication ids and the fence. Each message is stored or refused on its own. Besides the limits of
-- queue/append, it has these arguments:
--   randoms, extras, contents  of each message: the random part of its id, and its texts (queue/message)
--   delays    of each message, in ms; missing if none has one
--   DEDUPS    of each message: the key that keeps its deduplication id for dedup_ms, or NONE; missing if none has one
--   has_jobs  whether one of the messages is a job; job/submit and job/unique have further arguments and results
--   is_redrive  whether the messages return from a dead-letter queue
--   each      the number of messages of a call
--   span      the number of messages for each of the ANSWERS: those of the call, or 1
-- Returns for each call a text with commas between the results: for each message its id, 'duplicate' and the id of the
--         message that was stored before, 'full', 'superseded', or 'stale' and the newest token. An answer is
--         remembered unless all its messages were refused. If an earlier attempt had another span, the text may have
--         only the first result
local lifetimes = require 'store/lifetimes'

local p, known, keep_answer = require('queue/partition').open_with_answers(args)
local append, finish, room = (args.is_topic and require 'topic/append' or require 'queue/append')(p, args)
local newer -- the newest token if it is newer than that of the calls, else false; nil before the check
local refusal_of_job, add_job, save_jobs, record_duplicate, join_namesake, note_name
if args.has_jobs then
  refusal_of_job, add_job, save_jobs, record_duplicate = require('job/submit')(p, args)
end
if args.unique_until then
  join_namesake, note_name = require('job/unique')(p, args, room, record_duplicate)
end

-- Returns the id of the message that was stored under this deduplication id, or nil if there is none. An id from
-- before a purge of all messages or a deletion of the queue does not count.
local function twin_of(dedup)
  local twin = lifetimes.get(dedup)
  if twin then
    local sequence, base, purged = unpack(redis.call('HMGET', p.COUNTS, 'sequence', 'base', 'purged'))
    local gone = sequence and (purged or base) or not sequence and redis.call('GET', p.GONE)
    return not (gone and tonumber(require('queue/message').sequence_in(twin)) <= tonumber(gone)) and twin
  end
end

-- Returns the result of a message, and whether that is to be remembered.
local function store(i)
  if refusal_of_job then
    local refusal, is_lasting = refusal_of_job(i)
    if refusal then
      return refusal, is_lasting
    end
  end
  local dedup = args.DEDUPS and args.DEDUPS[i] ~= args.NONE and args.DEDUPS[i]
  local twin = dedup and twin_of(dedup)
  if twin then
    return 'duplicate ' .. twin, true
  elseif newer == nil and args.FENCE then
    newer = require('store/fence')(args) or false
  end
  if newer then
    return 'stale ' .. newer, false
  end
  local joined = join_namesake and join_namesake(i)
  if joined then
    return joined, joined ~= 'full'
  end
  local id = append(args.randoms[i], args.extras[i], args.contents[i], args.delays and p.now + args.delays[i] or p.now,
    args.unique_until and args.unique_until[i] ~= '')
  if id and note_name then
    note_name(i, id)
  end
  if id and dedup then
    lifetimes.set(dedup, id, args.dedup_ms)
    require('store/answers').count(args, dedup, id, args.dedup_ms)
  elseif id and add_job then
    add_job(i, id)
  end
  if id and args.is_redrive then
    require('rerun/scheduled').add(p, args.extras[i], id)
  end
  return id or 'full', id
end

local function store_span(place)
  local results, is_kept = {''}, false
  for i = 1, args.span do
    local result, is_lasting = store((place - 1) * args.span + i)
    results[i], is_kept = result, is_kept or is_lasting
  end
  local answer = results[2] and table.concat(results, ',') or results[1]
  local is_undecided = newer and string.find(answer, 'stale ?', 1, true) -- the node repeats the call (store/fence)
  return is_kept and not is_undecided and keep_answer(place, answer) or answer
end

-- The node takes these jobs for new ones that will notify it, but an earlier attempt may have come from another node.
local function notify_of_repeated_jobs()
  for i, extras in ipairs(args.extras) do
    if known[math.ceil(i / args.span)] then
      require('job/notify')(p, require('queue/message').job_id(extras), args.awaited_at)
    end
  end
end

local out, spans = {''}, args.each / args.span
for call = 1, args.calls do
  local first = (call - 1) * spans + 1
  out[call] = known[first] or store_span(first)
  local is_known_as_whole = known[first] and (known[first] == 'superseded' or string.find(known[first], ',', 1, true))
  if spans > 1 and not is_known_as_whole then
    local parts = {out[call]}
    for place = first + 1, call * spans do
      parts[#parts + 1] = known[place] or store_span(place)
    end
    out[call] = table.concat(parts, ',')
  end
end
if args.awaited_at then
  notify_of_repeated_jobs()
end
if save_jobs then
  save_jobs()
end
finish()
return out
