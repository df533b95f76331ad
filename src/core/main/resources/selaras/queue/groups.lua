-- Keeps the groups of JMS in order in a queue that is not ordered by key.
--
-- A message joins the chain of its group only when a consumer takes it. Until then it is ready like any other, for
-- selectors and browsers too. It is delivered if it is the first of the chain, or if the consumer handles messages one
-- after the other and holds the one before it. Otherwise it waits in the chain.
local leases = require 'queue/leases'
local message = require 'queue/message'
local states = require 'queue/states'
local texts = require 'queue/texts'

local function follower_of(p, leader)
  return string.match(redis.call('HGET', p.NEXT, leader) or '', '^%d+')
end

-- Makes the messages of a group ready again that were returned behind its first one, so that the selector which has got
-- that one sees them too. If the chain has any other message, it stays as it is.
local function release_returned(p, first, key)
  local returned, seq = {}, follower_of(p, first)
  while seq do
    if redis.call('HEXISTS', p.META, seq) == 0 or redis.call('ZSCORE', p.LEASED, seq) then
      return
    end
    returned[#returned + 1], seq = seq, follower_of(p, seq)
  end
  states.release_chain(p, first, key, returned)
end

-- Returns a table with the functions begin_call and take.
-- request  see queue/consume
-- ready    see queue/take-ready
return function(p, request, ready)
  local follows, consumer = string.sub(request.groups, 1, 1) == ',', request.consumer or ''
  local held = {} -- by sequence: whether the consumer holds a message
  local followers = {} -- the messages that wait directly behind those, the oldest last
  local groups = {}

  local function note_held(leader)
    held[leader] = true
    local seq = not request.selection and tonumber(follower_of(p, leader) or '')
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
    for seq in string.gmatch(request.groups, '%d+') do
      local token = leases.token_in(redis.call('HGET', p.META, seq))
      if string.sub(token, 1, #consumer) == consumer and redis.call('ZSCORE', p.LEASED, seq) then
        note_held(seq)
      end
    end
  end

  -- Puts a message that was taken into the chain of its group. Returns it if it can be delivered.
  local function join_chain(it, key)
    local last = redis.call('HGET', p.TAILS, key)
    if last == it.seq or last and redis.call('HEXISTS', p.NEXT, it.seq) == 1 then
      if request.selection and last ~= it.seq then
        release_returned(p, it.seq, key)
      end
    elseif last and texts.exists(p, last) then
      states.hold_behind(p, it.seq, key, last)
      if not held[last] then
        ready.may_pass = ready.may_pass - 1
        return nil
      end
      states.take(p, it.seq, select(2, message.options(it.extras)), last)
    elseif request.lease_ms > 0 then
      states.start_chain(p, it.seq, key)
    end
    return it
  end

  -- Takes the oldest of the ready messages and the followers that can be delivered.
  function groups.take()
    while true do
      local oldest = followers[#followers]
      local it = ready.take(oldest and oldest.seq)
      if oldest and not it and not ready.has_passed_many then
        followers[#followers] = nil
        it = ready.take_follower(oldest.leader)
      elseif not (it and message.is_in_group(it.extras)) then
        return it
      elseif message.key(it.packed) ~= '' then
        it = join_chain(it, message.key(it.packed))
      end
      if it then
        if follows then
          note_held(it.seq)
        end
        return it
      end
    end
  end

  return groups
end
