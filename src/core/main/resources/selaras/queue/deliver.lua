-- Leases ready messages one by one, or removes them at once.
-- Uses    queue/take, queue/groups, queue/meta, queue/discard
-- Calls   queue/next-of-keys

-- Returns two functions. The first takes the token of a call, and how many deliveries the pace of the queue allows. It
-- returns the outcome (consume.lua), the number of selected messages that are gone, and the messages (recall.lua). The
-- second writes the changes of all calls.
-- terms      see consume.lua
-- may_lease  how many more messages may be leased
-- lease_end  the time in ms as text
local function open_deliveries(terms, may_lease, lease_end)
  local is_auto = terms.lease_ms == 0
  local releases_keys = is_auto and exists(TAILS)
  local ready = open_ready(terms)
  local groups = terms.groups ~= '' and open_groups(terms, ready)
  local removed, metas, leases = {}, {}, {}

  local function outcome_of(messages)
    if messages[1] then
      return 'done'
    elseif may_lease < 1 and terms.max > 0 and ready.has_more() then
      redis.call('HSET', COUNTS, 'full', 1)
      return 'too many in flight'
    end
    return (ready.has_passed_many or ready.has_selected) and 'call again' or 'done'
  end

  local function deliver(token, allowed)
    local messages, bytes = {token = token}, 0
    local leader, of_key = nil, 0 -- the message after which the next one with its key is wanted, and their number
    if groups then
      groups.begin_call()
    end
    while #messages < terms.max and #messages < allowed and bytes < terms.bytes_max and may_lease > 0 do
      local it = leader and ready.take_follower(leader)
      if not it then
        of_key, it = 0, (groups or ready).take()
      end
      if not it then
        break
      end
      local seq = it.seq
      local _, _, key, text_at = unpack_message(it.packed)
      messages[#messages + 1] = it
      bytes = bytes + #it.packed - text_at + 1 + (it.extras and #it.extras or 0)
      if terms.lanes then
        terms.lanes.charge(seq, key, not is_auto)
        ready.look_again()
      end
      if is_auto then
        removed[#removed + 1] = seq
        if releases_keys and key ~= '' then
          next_of_keys(KEYS, {seq, key})
          ready.look_again()
        end
      else
        local last = #metas
        metas[last + 1], metas[last + 2] = seq, pack_meta(it.delivery, token, it.first, NOW, key)
        leases[last + 1], leases[last + 2] = lease_end, seq
        may_lease, of_key = may_lease - 1, key ~= '' and (of_key + 1) % terms.per_key or 0
        leader = of_key > 0 and not groups and seq
      end
    end
    messages.bytes = bytes
    return allowed < 1 and 'done' or outcome_of(messages), ready.passed, messages
  end

  local function finish()
    ready.close()
    call_with_all('HSET', META, metas)
    call_with_all('ZADD', LEASED, leases)
    if removed[1] then
      discard(removed)
      redis.call('HINCRBY', COUNTS, 'acknowledged', #removed)
    end
  end

  return deliver, finish
end
