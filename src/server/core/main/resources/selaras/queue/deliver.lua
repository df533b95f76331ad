-- Leases ready messages one by one, or removes them at once.
local message = require 'queue/message'
local states = require 'queue/states'

-- Returns two functions. The first takes the token of a call, and how many deliveries the pace of the queue allows. It
-- returns the outcome (queue/consume), the number of selected messages that are gone, and the messages (queue/recall).
-- The second writes the changes of all calls.
-- args, plan  see queue/consume
return function(p, args, plan)
  local is_auto, may_lease, lanes = args.lease_ms == 0, plan.may_lease, plan.lanes
  local releases_keys = is_auto and p:has('TAILS')
  local ready = require('queue/take-ready')(p, args, plan)
  local groups = args.groups and require('queue/groups')(p, args, ready, lanes)
  local removed, leased = {}, {}

  local function note_outcome(messages)
    if messages[1] then
      if ready.obstacle then
        p:announce() -- the call has got fewer messages than are ready
      end
      return 'done'
    elseif may_lease < 1 and args.max > 0 and ready.has_more() then
      states.note_lease_wanted(p)
      return plan.refusal
    elseif ready.obstacle then
      return ready.obstacle
    elseif ready.has_passed_many or ready.has_selected then
      return 'call again'
    end
    return lanes and lanes.has_too_many_keys and 'too many keys' or 'done'
  end

  local function deliver(token, allowed)
    local messages, bytes = {token = token}, 0
    local leader, of_key = nil, 0 -- the message after which the next one with its key is wanted, and their number
    ready.bytes_left = plan.bytes_reserved
    if groups then
      groups.begin_call()
    end
    while #messages < args.max and #messages < allowed and bytes < args.bytes_max and may_lease > 0 do
      local it = leader and ready.take_follower(leader)
      if not it then
        of_key, it = 0, (groups or ready).take()
        it = it or not messages[1] and ready.obstacle == 'no memory' and ready.take_retry()
      end
      if not it then
        break
      end
      local _, _, key = message.unpack(it.packed)
      messages[#messages + 1], it.token, it.key = it, token, key
      bytes = bytes + message.delivery_size(it.packed, it.extras, it.paged_bytes)
      ready.bytes_left = plan.bytes_reserved - bytes
      if lanes then
        lanes.charge(it.seq, key, not is_auto)
        ready.look_again()
      end
      if is_auto then
        removed[#removed + 1] = it.seq
        if releases_keys and key ~= '' then
          states.release_next(p, it.seq, key)
          ready.look_again()
          if args.selection and redis.call('HEXISTS', p.TAILS, key) == 1 then
            ready.may_pass = 0 -- the search has to see the next one with this key, before later messages pass it
          end
        end
      else
        leased[#leased + 1] = it
        may_lease, of_key = may_lease - 1, key ~= '' and (of_key + 1) % (args.per_key or 1) or 0
        leader = of_key > 0 and not groups and it.seq
      end
    end
    messages.bytes = bytes
    if args.taken_before then
      require('queue/time-limit').share(p, args, messages)
    end
    return allowed < 1 and 'done' or note_outcome(messages), ready.passed, messages
  end

  local function finish()
    ready.close()
    if leased[1] then
      states.lease(p, leased, plan.lease_end, lanes)
    elseif removed[1] then
      require('queue/lifecycle').remove_taken(p, removed)
    end
  end

  return deliver, finish
end
