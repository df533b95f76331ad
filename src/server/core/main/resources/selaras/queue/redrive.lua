-- Makes new messages of at most max dead letters, and of no more once they have bytes_max.
--   only, randoms  the ascending sequences and the random parts of the ids of the dead letters; missing for all. The
--                first one that is gone ends the list
--   last         the last sequence when the first run began, so that none comes twice; missing in the first run
--   until_ms     does the same across requests: the first letter that was produced later ends the list
--   texts_max    the size of the texts in Redis at which no more come from pages; missing for no limit
--   seqs, packed, extras  texts that the node has read from pages, and held_texts which (pages/admission)
--   link         the join of which the reruns of jobs are parts
--   ids, heads   archived jobs that the node has read (rerun/heads)
-- Returns the last sequence when the first run began, then the new id of each message. If the first dead letter is
--         paged, it may instead return 'no memory'; or 'read' and those whose texts it needs (pages.locate). Or
--         'jobs' and the ids of those whose heads it needs; or 'again' if it has only removed lost or rerun letters
local message = require 'queue/message'
local states = require 'queue/states'
local texts = require 'queue/texts'

local p = require('queue/partition').open(args)

local place_of = {} -- by sequence: that of its texts in the arguments
for i, seq in ipairs(args.seqs) do
  place_of[seq] = i
end

-- Returns whether the letter has its real texts now. Its page tells that the node has read this very message.
local function add_texts(letter)
  local place, page = place_of[letter.seq], string.match(letter.extras, '@([%x-]+)')
  if place and require('pages/admission').is_held(args, page, letter.seq) then
    letter.real_packed, letter.real_extras = args.packed[place], args.extras[place]
  end
  return letter.real_packed
end

local function obstacle(seqs)
  if args.texts_max and require('queue/bytes').usage(p).resident_bytes >= args.texts_max then
    redis.call('PUBLISH', 'selaras:q:grown', string.match(p.prefix, '{(.+)}'))
    return 'no memory'
  end
  local pages = require 'pages/pages'
  return 'read ' .. pages.locate(p, seqs, args.bytes_max, pages.LETTER)
end

local heads = {}
for i, id in ipairs(args.ids) do
  heads[id] = args.heads[i]
end

local function unread_jobs(letters)
  local ids = {}
  for _, letter in ipairs(letters) do
    local id = message.job_id(letter.real_extras or letter.extras or '')
    ids[#ids + 1] = id and not heads[id]
      and (require('archive/catalog').find_job(p, id) or require('rerun/archived').find_link(p, id)) and id or nil
  end
  return ids
end

local function chosen_letters()
  local seqs = {}
  while args.only[#seqs + 1] and texts.has_id(p, args.only[#seqs + 1], args.randoms[#seqs + 1], true) do
    seqs[#seqs + 1] = args.only[#seqs + 1]
  end
  return seqs
end

-- Each letter becomes a message at the end of the partition, produced now and never delivered. It keeps
-- its priority, but not its time to live, which may have ended long ago. The letter of a job becomes its rerun, or is
-- only removed if it has one already. Returns the new ids.
-- letters  see texts.letter. A paged one also has the texts of its page, in real_packed and real_extras
local function revive(letters)
  local append, finish = require('queue/append')(p, {depth_max = math.huge, bytes_max = 0, by_key = args.by_key})
  local reruns, ids, jobs = require 'rerun/reruns', {}, {}
  for _, letter in ipairs(letters) do
    local packed, extras = letter.real_packed or letter.packed, letter.real_extras or letter.extras
    extras = message.without_expiry(message.without_name(extras or ''))
    local random, content = message.split(packed)
    local job_id = message.job_id(extras)
    local rerun = job_id and reruns.prepare(p, random, extras, heads[job_id] or '')
    if rerun or not job_id then
      ids[#ids + 1] = append(random, rerun and rerun.extras or extras, content, p.now)
      jobs[#jobs + 1] = rerun and reruns.start(p, rerun, ids[#ids], args) or nil
      require('join/holds').follow_redrive(p, extras, letter.seq, ids[#ids])
      require('rerun/scheduled').add(p, extras, ids[#ids])
    end
  end
  if jobs[1] then
    require('job/records').save(p, jobs)
  end
  finish()
  states.remove_letters(p, letters)
  return ids
end

return require('store/answers').once(args, function()
  local last = args.last or redis.call('HGET', p.COUNTS, 'sequence') or '0'
  local seqs = args.only and chosen_letters() or redis.call('ZRANGEBYSCORE', p.DEAD, '-inf', last, 'LIMIT', 0, args.max)
  local letters, bytes, lost = {}, 0, 0
  for _, seq in ipairs(seqs) do
    local letter = bytes < args.bytes_max and texts.letter(p, seq)
    if letter and args.until_ms and message.produced(letter.packed) > tonumber(args.until_ms) then
      break
    elseif letter and letter.paged_bytes and not add_texts(letter) then
      if not letters[1] then
        return {obstacle(seqs)}, true
      end
      break
    elseif letter then
      letters[#letters + 1], bytes = letter, bytes + #(letter.real_packed or letter.packed)
    elseif bytes < args.bytes_max then
      lost = lost + states.lose_letters(p, {seq})
    end
  end
  local unread = unread_jobs(letters)
  if unread[1] then
    return {'jobs', unpack(unread)}, true
  end
  local ids = revive(letters)
  if (letters[1] or lost > 0) and not ids[1] then
    return {'again'}, true
  end
  return {last, unpack(ids)}
end, cmsgpack.pack, cmsgpack.unpack)
