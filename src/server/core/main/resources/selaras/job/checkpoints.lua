-- The checkpoints of open jobs. Unlike progress, a checkpoint outlives its attempt, and is delivered with the next one.
--   <JOBS>:checkpoints  hash: sequence -> JSON. Its size is included in job_bytes (job/records)
local call_with_all = require 'store/call-with-all'

local checkpoints = {}

local function key(p)
  return p.JOBS .. ':checkpoints'
end

local function size_of(p, seq)
  local OVERHEAD = 60
  local length = redis.call('HSTRLEN', key(p), seq)
  return length > 0 and OVERHEAD + length or 0
end

function checkpoints.exists(p, seq)
  return size_of(p, seq) > 0
end

-- Returns whether a job may save a checkpoint if only max_jobs may have one. It can always replace its own.
function checkpoints.has_space(p, seq, max_jobs)
  return redis.call('HLEN', key(p)) < max_jobs or checkpoints.exists(p, seq)
end

-- Stores a checkpoint, and returns by how many bytes the partition has grown.
function checkpoints.save(p, seq, json)
  local before = size_of(p, seq)
  redis.call('HSET', key(p), seq, json)
  return size_of(p, seq) - before
end

-- Removes the checkpoints of jobs that are ending, and returns how many bytes that has freed.
function checkpoints.remove(p, jobs)
  local seqs, freed = {}, 0
  for _, job in ipairs(redis.call('EXISTS', key(p)) == 1 and jobs or {}) do
    local seq = require('queue/message').sequence_in(job.message)
    if seq then
      seqs[#seqs + 1], freed = seq, freed + size_of(p, seq)
    end
  end
  call_with_all('HDEL', key(p), seqs)
  return freed
end

-- If some of the messages have checkpoints, appends a list of their sequences and checkpoints to a consume response.
function checkpoints.append(p, answer, messages)
  local found = {}
  for _, it in ipairs(messages[1] and redis.call('EXISTS', key(p)) == 1 and messages or {}) do
    local json = redis.call('HGET', key(p), it.seq)
    if json then
      found[#found + 1], found[#found + 2] = it.seq, json
    end
  end
  answer[#answer + 1] = found[1] and found
end

return checkpoints
