-- Lets a unique job join the open job that has its name (queue/names). There is no lock to release: each submission
-- looks at the current state of the message with that name. queue/produce has these arguments for it:
--   unique_until   of each message: 'finished', 'started', or '' if it is not unique
--   keeps_records  of each message: '1' if it leaves a record when it joins another job
local leases = require 'queue/leases'
local message = require 'queue/message'
local names = require 'queue/names'
local records = require 'job/records'

-- Returns whether an open job is past its time to live, asked to cancel, or acknowledged in an open transaction.
local function is_ending(p, seq, meta)
  return tonumber(redis.call('ZSCORE', p.EXPIRIES, seq) or math.huge) <= p.now
    or require('job/running').get(p, seq) or meta and leases.is_in_transaction(meta)
end

-- A job that was handed back starts from scratch, unless it has a checkpoint.
local function has_started(p, seq, meta)
  return meta and (meta.deliveries > 0 or require('job/checkpoints').exists(p, seq))
end

local function stored_holder(p, name, unique_until)
  local seq = names.find(p, name)
  local id = seq and redis.call('HGET', p.JOB_OF, seq)
  if id and require('queue/texts').exists(p, seq) then
    local meta = leases.meta(p, seq) -- a named message is never leased in a batch
    local is_free = is_ending(p, seq, meta) or unique_until == 'started' and has_started(p, seq, meta)
    return not is_free and records.get(p, id)
  end
end

-- Commas and spaces separate the results of queue/produce.
local function result_for(holder)
  return 'joined ' .. holder.message .. ' ' .. string.gsub(holder.id, '[, ]', {[','] = '%2C', [' '] = '%20'})
end

-- Returns two functions. The first takes the place of a message, and returns its result for queue/produce if it must
-- not be stored. The second takes the place and the id of each message that was appended.
-- room, record_duplicate  from queue/append and job/submit
return function(p, args, room, record_duplicate)
  local appended = {} -- by name; these messages are not in Redis until the end of the script

  local function join(i)
    local name = args.unique_until[i] ~= '' and message.name(args.extras[i])
    local holder = name and (appended[name] or stored_holder(p, name, args.unique_until[i]))
    if not (holder and holder.id) then
      return nil
    elseif args.keeps_records[i] == '1' then
      if room <= 0 then
        return 'full'
      end
      record_duplicate(i, holder.id)
    end
    return result_for(holder)
  end

  local function note(i, message_id)
    local name = message.name(args.extras[i])
    room = room - 1
    if name then
      appended[name] = {id = message.job_id(args.extras[i]), message = message_id}
    end
  end

  return join, note
end
