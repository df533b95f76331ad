-- The only module that reads and writes the texts of messages and dead letters. It reports each change to queue/bytes.
--   BODY     hash: sequence -> the packed message (queue/message)
--   LETTERS  hash: sequence -> <reason>:<ms when it became a dead letter>:<deliveries>:<ms of the first delivery>:
--            <ms of the latest delivery>:<the packed message>
--   EXTRAS   hash: sequence -> the extras, of messages and dead letters that have some
--   ERRORS   hash: sequence -> the latest error that a consumer has reported for a message or dead letter
--
-- The packed message and the extras of a message that was never delivered may be in a page instead (pages/pages). So a
-- text that is not in BODY is lost only if the message is not paged.
local bytes = require 'queue/bytes'
local call_with_all = require 'store/call-with-all'
local message = require 'queue/message'

local texts = {}
local LETTER_HEAD = '^([%w_]+):(%d+):(%d+):(%d+):(%d+):()'

local function size_of(packed_bytes, extras)
  return message.OVERHEAD + packed_bytes + (extras and #extras or 0)
end

-- Returns the page and the place of a paged message, or nothing.
local function page_of(p, seq)
  if p:has('PAGES') then
    return require('pages/pages').find(p, seq)
  end
end

function texts.is_paged(p, seq)
  return page_of(p, seq) ~= nil
end

-- Returns the number of messages whose texts are in Redis, without dead letters.
function texts.count_residents(p)
  return redis.call('HLEN', p.BODY)
end

function texts.is_resident(p, seq)
  return redis.call('HEXISTS', p.BODY, seq) == 1
end

function texts.exists(p, seq)
  return texts.is_resident(p, seq) or texts.is_paged(p, seq)
end

-- Returns the packed message, or false if it is gone, lost or paged.
function texts.get(p, seq)
  return redis.call('HGET', p.BODY, seq)
end

-- Does the same, but a paged message is returned too: with its time and its key, and without its id and its text.
function texts.head(p, seq)
  return texts.get(p, seq) or p:has('PAGES') and require('pages/stand-in').packed(p, seq)
end

-- Returns the packed message with this id, or false. A paged message ends the script, and the node brings it in and
-- repeats the call. So the caller must not have written anything.
function texts.find(p, seq, random)
  local packed = texts.get(p, seq)
  if not packed and texts.is_paged(p, seq) then
    error({err = 'PAGED ' .. require('pages/pages').locate(p, {seq}, 0) .. ';'})
  end
  return packed and message.unpack(packed) == random and packed
end

function texts.extras(p, seq)
  return redis.call('HGET', p.EXTRAS, seq)
end

-- Does the same, but a paged message has its options, and a reference in the place of its other extras. Also returns
-- how many bytes the node will put there at most.
function texts.extras_or_reference(p, seq)
  local extras = texts.extras(p, seq)
  if extras or not p:has('PAGES') then
    return extras, 0
  end
  return require('pages/stand-in').extras(p, seq)
end

-- Returns the packed message and its extras for message.show, or false; and how many bytes the node will add from a
-- page.
function texts.to_show(p, seq)
  local packed = texts.get(p, seq)
  if packed or not p:has('PAGES') then
    return packed, packed and texts.extras(p, seq), 0
  end
  return require('pages/stand-in').to_show(p, seq)
end

-- Returns two lists for a part of a list of sequences: the packed messages, and their extras.
function texts.get_all(p, seqs, from, to)
  return redis.call('HMGET', p.BODY, unpack(seqs, from, to)), redis.call('HMGET', p.EXTRAS, unpack(seqs, from, to))
end

function texts.error(p, seq)
  return redis.call('HGET', p.ERRORS, seq) or ''
end

-- Returns a dead letter, or nil.
function texts.letter(p, seq)
  local stored = redis.call('HGET', p.LETTERS, seq)
  if not stored then
    return nil
  end
  local reason, at, deliveries, first, last, packed_at = string.match(stored, LETTER_HEAD)
  local packed = string.sub(stored, packed_at)
  return {
    seq = seq, reason = reason, at = at, deliveries = deliveries, first = first, last = last,
    packed = packed, random = message.unpack(packed), extras = texts.extras(p, seq)
  }
end

-- Returns the next cursor, and the sequences and sizes of a page of the messages or the dead letters.
function texts.scan_sizes(p, of_letters, cursor, count)
  local page, seqs, sizes = redis.call('HSCAN', of_letters and p.LETTERS or p.BODY, cursor, 'COUNT', count), {}, {}
  for i = 1, #page[2] / 2 do
    local seq, stored = page[2][2 * i - 1], page[2][2 * i]
    local head = of_letters and select(6, string.match(stored, LETTER_HEAD)) - 1 or 0
    seqs[i], sizes[i] = seq, size_of(#stored - head, texts.extras(p, seq))
  end
  return page[1], seqs, sizes
end

-- Stores new messages, each a table with seq, packed, and extras or ''.
-- usage  what bytes.usage has returned before
function texts.put(p, messages, usage)
  local bodies, all_extras, size = {}, {}, 0
  for i, it in ipairs(messages) do
    bodies[2 * i - 1], bodies[2 * i], size = it.seq, it.packed, size + size_of(#it.packed, it.extras)
    if it.extras ~= '' then
      all_extras[#all_extras + 1], all_extras[#all_extras + 2] = it.seq, it.extras
    end
  end
  bytes.add(p, usage, #messages, size, messages[#messages].seq)
  call_with_all('HSET', p.BODY, bodies)
  call_with_all('HSET', p.EXTRAS, all_extras)
end

function texts.put_error(p, seq, text)
  redis.call('HSET', p.ERRORS, seq, text)
end

function texts.drop_name(p, seq)
  local extras = texts.extras(p, seq)
  local shorter = extras and message.without_name(extras)
  if shorter ~= extras then
    redis.call('HSET', p.EXTRAS, seq, shorter)
    bytes.shrink(p, seq, #extras - #shorter)
  end
end

-- Makes the text of a message that of a dead letter. Returns false if the text is lost.
function texts.move_to_letters(p, seq, reason, meta)
  local packed = texts.get(p, seq)
  if packed then
    local letter = table.concat({reason, p.now_text, meta.deliveries, meta.first, meta.last, packed}, ':')
    redis.call('HSET', p.LETTERS, seq, letter)
    redis.call('HDEL', p.BODY, seq)
    bytes.move_to_letters(p, seq, size_of(#packed, texts.extras(p, seq)))
  end
  return packed ~= false
end

local function drop_paged(p, seqs)
  local index, pages = require 'pages/index', require 'pages/pages'
  local from = 1
  while seqs[from] do
    local page, place = pages.find(p, seqs[from])
    local its, places, sizes = {}, {}, {}
    while place and (not places[1] or place > places[#places]) do -- the next ones of this page go together
      its[#its + 1], places[#places + 1], sizes[#sizes + 1] = seqs[from], place, index.size(page, place)
      from = from + 1
      place = seqs[from] and index.place(page, tonumber(seqs[from]))
      place = place and pages.is_out(page, place) and place
    end
    if page then
      bytes.leave_page(p, its)
      bytes.subtract(p, its, sizes, false)
      pages.mark(p, page, places, false)
    else
      from = from + 1
    end
  end
end

-- Removes the texts of messages, but for their errors.
function texts.drop(p, seqs)
  local AT_ONCE = 1000
  local found, sizes, has_extras, missing = {}, {}, false, nil
  for from = 1, #seqs, AT_ONCE do
    local to = math.min(from + AT_ONCE - 1, #seqs)
    local all_extras = redis.call('HMGET', p.EXTRAS, unpack(seqs, from, to))
    for i = from, to do
      local length, extras = redis.call('HSTRLEN', p.BODY, seqs[i]), all_extras[i - from + 1]
      has_extras = has_extras or extras
      if length > 0 then
        found[#found + 1], sizes[#found + 1] = seqs[i], size_of(length, extras)
      else
        missing = missing or {}
        missing[#missing + 1] = seqs[i]
      end
    end
  end
  if missing and p:has('PAGES') then
    drop_paged(p, missing)
  end
  bytes.subtract(p, found, sizes, false)
  call_with_all('HDEL', p.BODY, found)
  if has_extras then
    call_with_all('HDEL', p.EXTRAS, seqs)
  end
end

-- Returns whether one of the messages had an error.
function texts.drop_errors(p, seqs)
  return call_with_all('HDEL', p.ERRORS, seqs) > 0
end

-- Returns their sequences.
function texts.drop_letters(p, letters)
  local seqs, sizes = {}, {}
  for i, letter in ipairs(letters) do
    seqs[i], sizes[i] = letter.seq, size_of(#letter.packed, letter.extras)
  end
  bytes.subtract(p, seqs, sizes, true)
  call_with_all('HDEL', p.LETTERS, seqs)
  call_with_all('HDEL', p.EXTRAS, seqs)
  call_with_all('HDEL', p.ERRORS, seqs)
  return seqs
end

-- Removes all messages or dead letters, or both. Extras and errors stay for drop_leftovers, unless nothing is left.
function texts.drop_all(p, of_messages, of_letters)
  if of_messages then
    redis.call('UNLINK', p.BODY)
    require('pages/pages').remove_all(p)
  end
  if of_letters then
    redis.call('UNLINK', p.LETTERS)
  end
  if redis.call('EXISTS', p.BODY, p.LETTERS, p.PAGES) == 0 then
    redis.call('UNLINK', p.EXTRAS, p.ERRORS)
  end
end

-- Returns the next cursor, and some of the messages whose texts are in Redis.
function texts.scan_residents(p, cursor)
  local ALL_AT_ONCE, PART = 50000, 1000 -- a scan copies the texts too, so it is only for many
  if cursor == '0' and texts.count_residents(p) <= ALL_AT_ONCE then
    return '0', redis.call('HKEYS', p.BODY)
  end
  local part, seqs = redis.call('HSCAN', p.BODY, cursor, 'COUNT', PART), {}
  for i = 1, #part[2] / 2 do
    seqs[i] = part[2][2 * i - 1]
  end
  return part[1], seqs
end

-- Returns the size of a message whose text is in Redis, or false.
function texts.resident_size(p, seq)
  local length = redis.call('HSTRLEN', p.BODY, seq)
  return length > 0
    and message.OVERHEAD + length + (p:has('EXTRAS') and redis.call('HSTRLEN', p.EXTRAS, seq) or 0)
end

-- Drops texts that a page of the catalog has, at these places.
function texts.page_out(p, page, seqs, places)
  require('pages/pages').mark(p, page, places, true)
  call_with_all('HDEL', p.BODY, seqs)
  if p:has('EXTRAS') then
    call_with_all('HDEL', p.EXTRAS, seqs)
  end
end

-- Stores the texts of messages that are out, each a table with seq, place, packed, and extras or ''.
function texts.page_in(p, page, messages)
  local seqs, places, bodies, all_extras = {}, {}, {}, {}
  for i, it in ipairs(messages) do
    seqs[i], places[i], bodies[2 * i - 1], bodies[2 * i] = it.seq, it.place, it.seq, it.packed
    if it.extras ~= '' then
      all_extras[#all_extras + 1], all_extras[#all_extras + 2] = it.seq, it.extras
    end
  end
  call_with_all('HSET', p.BODY, bodies)
  call_with_all('HSET', p.EXTRAS, all_extras)
  bytes.leave_page(p, seqs)
  require('pages/pages').mark(p, page, places, false)
end

-- Returns those of some random fields of a hash that are the sequence of no message and no dead letter. It
-- leaves out those that may be paged, since each would load the index of another page.
function texts.leftovers_in(p, hash)
  local AT_ONCE, leftovers = 1000, {}
  local first_paged = p:has('PAGES') and require('pages/pages').next_first(p, 0) or math.huge
  for _, seq in ipairs(redis.call('HRANDFIELD', hash, AT_ONCE)) do
    local may_be_paged = (tonumber(seq) or 0) >= first_paged
    if not may_be_paged and not texts.is_resident(p, seq) and redis.call('HEXISTS', p.LETTERS, seq) == 0 then
      leftovers[#leftovers + 1] = seq
    end
  end
  return leftovers
end

function texts.drop_leftovers(p)
  redis.call('PERSIST', p.EXTRAS) -- release 0.3 let it expire, but properties must last as long as their messages
  call_with_all('HDEL', p.EXTRAS, texts.leftovers_in(p, p.EXTRAS))
  call_with_all('HDEL', p.ERRORS, texts.leftovers_in(p, p.ERRORS))
end

return texts
