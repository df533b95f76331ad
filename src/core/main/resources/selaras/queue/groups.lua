-- Keeps the groups of JMS in order in a queue that is not ordered by key.
--
-- A message joins the chain of its group only when a consumer takes it. Until then it is ready like any other, for
-- selectors and browsers too. It is delivered if it is the first of the chain, or if the consumer handles messages one
-- after the other and holds the one before it. Otherwise it waits in the chain.
-- Uses    queue/prelude, queue/message, queue/terms
-- Calls   queue/unchain

-- Returns a table with the functions begin_call and take.
-- terms  see consume.lua
-- ready  see take.lua
local function open_groups(terms, ready)
  local follows, is_selected = string.sub(terms.groups, 1, 1) == ',', terms.selection ~= ''
  local held = {} -- by sequence: whether the consumer holds a message
  local followers = {} -- the messages that wait directly behind those, the oldest last
  local groups = {}

  local function hold(leader)
    held[leader] = true
    local seq = not is_selected and tonumber(string.match(redis.call('HGET', NEXT, leader) or '', '^%d+') or '')
    if seq then
      local place = #followers + 1
      while place > 1 and followers[place - 1].seq < seq do
        place = place - 1
      end
      table.insert(followers, place, {seq = seq, leader = leader})
    end
  end

  function groups.begin_call()
    held, followers = {}, {}
    for seq in string.gmatch(terms.groups, '%d+') do
      local token = string.match(redis.call('HGET', META, seq) or '', '^%d+:(%w*)') or ''
      if string.sub(token, 1, #terms.mark) == terms.mark and redis.call('ZSCORE', LEASED, seq) then
        hold(seq)
      end
    end
  end

  -- Puts a message that was taken into the chain of its group. Returns whether it can be delivered.
  local function joins(seq, key, extras)
    local last = redis.call('HGET', TAILS, key)
    if last == seq or last and redis.call('HEXISTS', NEXT, seq) == 1 then
      if is_selected and last ~= seq then
        unchain(KEYS, {seq, key})
      end
      return true
    elseif not last or redis.call('HEXISTS', BODY, last) == 0 then
      if terms.lease_ms > 0 then
        redis.call('HSET', TAILS, key, seq)
      end
      return true
    end
    redis.call('HSET', TAILS, key, seq)
    redis.call('HSET', NEXT, last, seq .. ':0')
    redis.call('ZADD', FOLLOWS, last, seq)
    noted[FOLLOWS] = true
    local _, expires = terms_of(extras)
    if expires and not held[last] then
      redis.call('ZADD', EXPIRIES, expires, seq)
    end
    return held[last]
  end

  -- Takes the oldest of the ready messages and the followers that can be delivered.
  function groups.take()
    while true do
      local oldest = followers[#followers]
      local it = ready.take(oldest and oldest.seq)
      if oldest and not it and not ready.has_passed_many then
        followers[#followers] = nil
        it = ready.take_follower(oldest.leader)
      elseif not (it and it.extras and string.find(it.extras, GROUP_PROPERTY, 1, true)) then
        return it
      else
        local _, _, key = unpack_message(it.packed)
        if key ~= '' and not joins(it.seq, key, it.extras) then
          it, ready.may_pass = nil, ready.may_pass - 1
        end
      end
      if it then
        if follows then
          hold(it.seq)
        end
        return it
      end
    end
  end

  return groups
end
