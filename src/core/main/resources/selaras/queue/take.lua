-- Takes the ready messages out of FRESH and AGAIN, in the order of their scores. A message is a table as in recall.lua.
-- Uses    queue/prelude, queue/clock, queue/terms, queue/meta, queue/counted, queue/at-once
-- Calls   queue/exhausted, queue/expire

-- Returns the message that waits behind a leased one, unless it is delayed, leased, expired, or about to become a dead
-- letter. It keeps its place in the chain.
local function follower_of(leader, max_deliveries)
  local seq, due = string.match(redis.call('HGET', NEXT, leader) or '', '^(%d+):(%d+)$')
  if not seq or tonumber(due) > now or redis.call('ZSCORE', LEASED, seq) then
    return nil
  end
  local packed, meta = redis.call('HGET', BODY, seq), redis.call('HGET', META, seq)
  local deliveries, first = '0', NOW
  if meta then
    deliveries, first = unpack_meta(meta), select(3, unpack_meta(meta))
  end
  local extras = redis.call('HGET', EXTRAS, seq)
  local _, expires = terms_of(extras)
  if not packed or meta and counted(seq, deliveries) >= tonumber(max_deliveries) or expires and expires <= now then
    return nil
  end
  if expires then
    redis.call('ZREM', EXPIRIES, seq)
  end
  redis.call('ZADD', FOLLOWS, leader, seq)
  noted[FOLLOWS] = true
  return {seq = seq, packed = packed, delivery = string.format('%d', deliveries + 1), first = first, extras = extras}
end

-- Moves a returned message behind all ready ones of its priority. Its score has a fraction, so that it comes before the
-- next new message. A number with an offset has room for fewer digits after the point.
local function move_to_back(seq, offset, expires)
  local newest = offset + (redis.call('HGET', COUNTS, 'sequence') or seq)
  local last = redis.call('ZREVRANGEBYSCORE', AGAIN, offset + LEVEL, newest, 'WITHSCORES', 'LIMIT', 0, 1)[2]
  local score = (last or newest) + (offset == 0 and 1 / 1024 or 1 / 128)
  redis.call('ZADD', AGAIN, string.format('%.17g', score), seq)
  if expires then
    redis.call('ZADD', EXPIRIES, expires, seq)
  end
end

-- Returns the ready messages as a table with the functions below, and with these fields:
--   may_pass         how many more messages may be passed by
--   has_passed_many  whether a message may be ready although take has returned none
--   has_selected     whether a selector has chosen messages
--   passed           how many of the selected messages were taken or are not ready
-- terms  see consume.lua
local function open_ready(terms)
  local selected = terms.selection ~= '' and {}
  for one in string.gmatch(terms.selection, ',([^,]+)') do
    selected[#selected + 1] = one
  end
  local ready = {may_pass = DUE_AT_ONCE, has_selected = selected and selected[1] ~= nil, passed = 0}
  -- A search forgets the matches whose keys have to wait, until the next epoch. Its other matches must not pass those.
  if ready.has_selected and redis.call('LINDEX', RETURNS, 0) ~= string.match(terms.selection, '^[^,]*') then
    selected = {}
  end

  -- The first few messages of FRESH, which are no longer in that list; their values in BODY and EXTRAS; and the
  -- position of the next one.
  local fresh, stored, stored_extras, at = {}, nil, nil, 1
  local lanes = terms.lanes
  local at_once = (selected or lanes) and 0 or terms.first_read -- it doubles with each read
  local back, back_score -- the oldest message in AGAIN; false if there is none, and nil if that is not known

  local function read_more()
    local FRESH_AT_ONCE = 128
    fresh, at = redis.call('LPOP', FRESH, string.format('%d', at_once)) or {}, 1
    stored = fresh[1] and redis.call('HMGET', BODY, unpack(fresh))
    stored_extras = fresh[1] and redis.call('HMGET', EXTRAS, unpack(fresh))
    local size = #fresh == at_once and math.max(1, #(stored[1] or ''), #(stored[#stored] or ''))
    at_once = size and math.min(2 * at_once, FRESH_AT_ONCE, math.ceil(BYTES_AT_ONCE / size)) or 0
  end

  -- The digest of the extras must be the same too, since a sequence may be given again after Redis has lost its latest
  -- writes.
  local function next_selected()
    while ready.passed < #selected do
      ready.passed = ready.passed + 1
      local seq, digest = string.match(selected[ready.passed], '^(%d+):(%x+)$')
      if redis.call('ZSCORE', AGAIN, seq)
        and string.sub(redis.sha1hex(redis.call('HGET', EXTRAS, seq) or ''), 1, #digest) == digest
        and (not lanes or lanes.admits(seq, true)) then
        return seq
      end
    end
    return false
  end

  -- Removes a message from AGAIN. Returns it, or nil if it is not to be delivered. One whose text was lost is skipped:
  -- an error here would end the script after it has removed other messages from their list.
  local function take_again(seq, score)
    redis.call('ZREM', AGAIN, seq)
    local packed = redis.call('HGET', BODY, seq)
    if not packed then
      return nil
    end
    local meta, extras = redis.call('HGET', META, seq), redis.call('HGET', EXTRAS, seq)
    local offset, expires = terms_of(extras)
    local deliveries, _, first = '0', nil, NOW
    if meta then
      deliveries, _, first = unpack_meta(meta)
    end
    local is_due_back = meta and terms.back_after ~= '0' and tonumber(deliveries) >= tonumber(terms.back_after)
    if expires and expires <= now then
      expire(KEYS, {seq})
    elseif meta and terms.max_on_return ~= terms.max_deliveries
      and counted(seq, deliveries) >= tonumber(terms.max_deliveries) then
      redis.call('ZREM', EXPIRIES, seq)
      exhausted(KEYS, {seq})
    elseif is_due_back and score == (offset or 0) + seq and ready.may_pass > 1 then
      move_to_back(seq, offset or 0, expires)
    else
      if expires then
        redis.call('ZREM', EXPIRIES, seq)
      end
      local delivery = string.format('%d', deliveries + 1)
      return {seq = seq, packed = packed, delivery = delivery, first = first, extras = extras}
    end
    ready.may_pass = ready.may_pass - 1
  end

  -- Removes and returns the oldest ready message, or returns nil. With up_to, it takes none whose score is greater.
  function ready.take(up_to)
    while ready.may_pass > 0 do
      if not fresh[at] and at_once > 0 then
        read_more()
      end
      if back == nil and selected then
        back = next_selected()
      elseif back == nil and lanes then
        back, back_score = lanes.first()
      elseif back == nil then
        local oldest = redis.call('ZRANGE', AGAIN, '0', '0', 'WITHSCORES')
        back, back_score = oldest[1] or false, tonumber(oldest[2])
      end
      local seq = fresh[at]
      local it
      if not back and lanes and lanes.is_behind then
        break
      elseif not (seq or back) or up_to and not (seq and tonumber(seq) <= up_to or back and back_score <= up_to) then
        return nil
      elseif seq and not (back and back_score < tonumber(seq)) then
        it = stored[at] and {seq = seq, packed = stored[at], delivery = '1', first = NOW, extras = stored_extras[at]}
        at = at + 1
      else
        seq, back = back, nil
        it = take_again(seq, back_score)
      end
      if it then
        return it
      end
    end
    ready.has_passed_many = true
    announce() -- the next call continues
  end

  function ready.take_follower(leader)
    return (not lanes or lanes.admits(leader)) and follower_of(leader, terms.max_deliveries) or nil
  end

  -- To be called when a message may have been added to AGAIN.
  function ready.look_again()
    back = nil
  end

  function ready.has_more()
    return (not selected or ready.has_selected) and (fresh[at] or redis.call('EXISTS', FRESH, AGAIN) > 0)
  end

  -- Puts back what was read from FRESH and not taken.
  function ready.close()
    local not_taken = {}
    for i = #fresh, at, -1 do
      not_taken[#not_taken + 1] = fresh[i]
    end
    call_with_all('LPUSH', FRESH, not_taken)
  end

  return ready
end
