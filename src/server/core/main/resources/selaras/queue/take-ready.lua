-- Chooses the next ready messages, in the order of their scores, and takes them. A message is a table as in
-- queue/recall.
local leases = require 'queue/leases'
local lifecycle = require 'queue/lifecycle'
local message = require 'queue/message'
local retry = require 'queue/retry'
local states = require 'queue/states'
local texts = require 'queue/texts'

local function next_delivery(p, seq, meta, packed, extras, paged_bytes)
  return {
    seq = seq, packed = packed, extras = extras, paged_bytes = paged_bytes,
    first = meta and meta.deliveries > 0 and meta.first or p.now_text,
    delivery = meta and string.format('%d', meta.deliveries + 1) or '1'
  }
end

-- Returns the matches of a selection, and whether they count. A search forgets the matches whose keys have to wait,
-- until the next epoch. Its other matches must not pass those, so none counts after the epoch has ended.
local function matches_in(p, selection)
  local matches = {}
  for one in string.gmatch(selection, ',([^,]+)') do
    matches[#matches + 1] = one
  end
  local has_ended = matches[1] and redis.call('LINDEX', p.RETURNS, 0) ~= string.match(selection, '^[^,]*')
  return has_ended and {} or matches, not has_ended
end

-- Moves the matches to AGAIN that their search has left in FRESH.
local function sort_matches(p, matches)
  local seqs = {}
  for i, match in ipairs(matches) do
    seqs[i] = string.match(match, '^%d+')
  end
  table.sort(seqs, function(a, b) return tonumber(a) < tonumber(b) end)
  require('queue/fresh').move_to_sorted_if_fresh(p, seqs)
end

-- Returns the ready messages as a table with the functions below, and with these fields:
--   may_pass           how many more messages may be passed by
--   has_passed_many    whether a message may be ready although take has returned none
--   bytes_left         how many more bytes the present call may take; its caller keeps this up to date
--   obstacle           the outcome of queue/consume, if the next message is too large for that, or cannot be
--                      delivered from its page now
--   has_selected       whether a selector has chosen messages
--   is_search_current  whether these count
--   passed             how many of the selected messages were taken or are not ready
-- args, plan  see queue/consume
return function(p, args, plan)
  local ready, lanes, selected = {may_pass = plan.may_pass, passed = 0}, plan.lanes, nil
  if args.selection then
    selected, ready.is_search_current = matches_in(p, args.selection)
    ready.has_selected = string.find(args.selection, ',.')
    if selected[1] and require('queue/listing').is_in_place(args.selection) then
      sort_matches(p, selected)
    end
  end

  -- Some messages of FRESH with their texts, the position of the next one among them, and the number before them.
  local fresh, bodies, all_extras, at, before = {}, nil, nil, 1, 0
  local at_once = (selected or lanes) and 0 or plan.first_read -- it doubles with each read
  p.is_fresh_in_use = at_once > 0 -- so that the lanes take nothing from it
  local back, back_score -- the oldest message in AGAIN; false if there is none, and nil if that is not known

  -- Returns whether a message has to stay where it is for now. No other one may pass it then.
  -- The values after meta are those of texts.get.
  local function is_held_up(seq, meta, packed, extras, paged_bytes, page)
    local size = packed and message.delivery_size(packed, extras, paged_bytes) or 0
    ready.obstacle = size > ready.bytes_left and 'needs ' .. size
      or page and require('pages/admission').obstacle(p, args, seq, page, meta) or ready.obstacle
    if ready.obstacle then
      ready.may_pass = 0
      if selected and string.match(selected[ready.passed] or '', '^%d+') == seq then
        ready.passed = ready.passed - 1
      end
    end
    return ready.obstacle ~= nil
  end

  local function read_more()
    local FRESH_AT_ONCE = 128
    before = before + #fresh
    fresh, at = require('queue/fresh').oldest(p, before, at_once), 1
    if fresh[1] then
      bodies, all_extras = texts.get_residents(p, fresh, 1, #fresh)
    end
    local size = #fresh == at_once and math.max(1, #(bodies[1] or ''), #(bodies[#bodies] or ''))
    at_once = size and math.min(2 * at_once, FRESH_AT_ONCE, math.ceil(plan.bytes_at_once / size)) or 0
  end

  -- The digest of the extras must be the same too, since a sequence may be given again after Redis has lost its latest
  -- writes.
  local function next_selected()
    while ready.passed < #selected do
      local seq, digest = string.match(selected[ready.passed + 1], '^(%d+):(%x+)$')
      local score = tonumber(redis.call('ZSCORE', p.AGAIN, seq))
      if score and texts.has_digest(p, seq, digest) and (not lanes or lanes.admit(seq, true)) then
        return seq, score
      end
      ready.passed = ready.passed + 1
    end
    return false
  end

  -- Takes a message of AGAIN. Returns it, or nil if it is not to be delivered.
  local function take_again(seq, score)
    local meta, packed, extras, paged_bytes, page = leases.meta(p, seq), texts.get(p, seq)
    if is_held_up(seq, meta, packed, extras, paged_bytes, page) then
      return nil
    end
    local offset, expires = message.options(extras)
    local is_due_back = meta and args.back_after and meta.deliveries >= args.back_after
    if not packed then
      lifecycle.lose(p, {seq})
    elseif expires and expires <= p.now then
      lifecycle.expire(p, {seq}, 'ttl', args.keeps_expired)
    elseif args.max_deliveries and retry.is_exhausted(p, seq, meta, args.max_deliveries) then
      lifecycle.bury(p, seq, meta, 'max_deliveries')
    elseif is_due_back and score == (offset or 0) + seq and ready.may_pass > 1 then
      states.move_to_back(p, seq, offset or 0)
    else
      states.take(p, seq, expires)
      return next_delivery(p, seq, meta, packed, extras, paged_bytes)
    end
    -- The search has to see the next message with this key, before later ones pass it.
    ready.may_pass = selected and p:has('TAILS') and 0 or ready.may_pass - 1
  end

  -- Takes and returns the oldest ready message, or returns nil. With up_to, it takes none whose score is greater.
  function ready.take(up_to)
    while ready.may_pass > 0 do
      if not fresh[at] and at_once > 0 then
        read_more()
      end
      if back == nil and selected then
        back, back_score = next_selected()
      elseif back == nil and lanes then
        back, back_score = lanes.correct_and_choose()
      elseif back == nil then
        local oldest = redis.call('ZRANGE', p.AGAIN, '0', '0', 'WITHSCORES')
        back, back_score = oldest[1] or false, tonumber(oldest[2])
      end
      local seq = fresh[at]
      local it
      if not back and lanes and lanes.is_behind then
        break
      elseif not (seq or back) or up_to and not (seq and tonumber(seq) <= up_to or back and back_score <= up_to) then
        return nil
      elseif seq and not (back and back_score < tonumber(seq)) then
        local packed, extras, paged_bytes, page = bodies[at], all_extras[at], 0, nil
        if not packed then
          packed, extras, paged_bytes, page = texts.get(p, seq)
        end
        if is_held_up(seq, nil, packed, extras, paged_bytes, page) then
          break
        end
        it, at = packed and next_delivery(p, seq, nil, packed, extras, paged_bytes), at + 1
        if not packed then
          lifecycle.lose_taken(p, {seq})
          back, ready.may_pass = nil, ready.may_pass - 1 -- the next one with its key may be in AGAIN now
        end
      else
        seq, back, ready.passed = back, nil, ready.passed + (selected and 1 or 0)
        it = take_again(seq, back_score)
      end
      if it then
        return it
      end
    end
    ready.has_passed_many = true
    if not ready.obstacle then
      p:announce() -- the next call continues
    end
  end

  -- Takes a retry past the new message for which there is no memory, since only the end of retries makes room for it.
  function ready.take_retry()
    local seq, score = require('pages/admission').ready_retry(p)
    if not seq or selected or lanes and not lanes.admit(seq) then
      return nil
    end
    ready.obstacle = nil
    local it = take_again(seq, score)
    ready.obstacle, ready.may_pass = ready.obstacle or 'no memory', 0
    return it
  end

  -- Returns whether the limits of its key allow a delivery behind a message.
  function ready.admits(leader)
    return not lanes or lanes.admit(leader)
  end

  -- Takes the message that waits behind a leased one, unless it is delayed, leased, expired, or about to become a dead
  -- letter.
  function ready.take_follower(leader)
    local seq = not ready.obstacle and ready.admits(leader) and require('queue/listing').waiting_behind(p, leader, 1)[1]
    if not seq then
      return nil
    end
    local meta, packed, extras, paged_bytes, page = leases.meta(p, seq), texts.get(p, seq)
    local max_deliveries, _, expires = args.max_deliveries or args.max_on_return, message.options(extras)
    if not packed or is_held_up(seq, meta, packed, extras, paged_bytes, page)
      or retry.is_exhausted(p, seq, meta, max_deliveries) or expires and expires <= p.now then
      return nil
    end
    states.take(p, seq, expires, leader)
    return next_delivery(p, seq, meta, packed, extras, paged_bytes)
  end

  -- Returns whether a message has to stay where it is for now. Nothing more is taken then.
  function ready.stops_at(seq)
    return is_held_up(seq, leases.meta(p, seq), texts.get(p, seq))
  end

  -- To be called when a message may have been added to AGAIN.
  function ready.look_again()
    back = nil
  end

  function ready.has_more()
    return (not selected or ready.has_selected)
      and (require('queue/fresh').count(p) > before + at - 1 or redis.call('EXISTS', p.AGAIN) == 1)
  end

  -- Removes from FRESH what was taken of it.
  function ready.close()
    require('queue/fresh').take_first(p, before + at - 1)
    p.is_fresh_in_use = false
  end

  return ready
end
