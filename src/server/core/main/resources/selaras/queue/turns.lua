-- Decides whether a consumer may have messages now, so that none overtakes those that a dead program holds.
--
-- In a usual queue, a new program stands by while one other program holds messages and has sent no heartbeat since the
-- new one first asked. In a queue with a single active consumer, all others stand by until that one has closed or
-- fallen silent, and no message is leased. Silence counts only while the caller keeps asking, so an outage of the
-- cluster makes no program look dead.
--
-- ConsumerName in Java makes the ids of programs and consumers, with which the tokens of their receipts begin. That of
-- a program begins with y if its leases may be ended when it falls silent, and else with x. These keys all expire:
--   sign:<program>   the time in ms of its latest heartbeat. It exists only for a program that was let in.
--                    The node of a program that only waits remembers that instead (is_admitted), so nothing is written
--   knock:<program>  of a program that stands by: the times of its first call, of its first call since it last paused,
--                    and of its latest call
--   doubt:<program>  of a program that holds messages: since when others have waited for its heartbeat
--   closed:<token>   of a poll that was withdrawn. If it arrives late, it takes no turn and no message
--   ASKED            the time when a program that stands by last asked, which the others answer with a heartbeat
--   ACTIVE           the id of the active consumer, in a queue that has only one
local leases = require 'queue/leases'
local states = require 'queue/states'

local turns = {}
local SILENCE_MS, ASK_MS, PAUSE_MS, REFRESH_MS, KEPT_MS = 5000, 1000, 2500, 10000, 30000
local STANDBY_MS = 35000 -- longer than the usual leases; a longer one must not stop the queue

local function heartbeat_of(p, program)
  return tonumber(redis.call('GET', p.prefix .. 'sign:' .. program))
end

-- Returns whether a program was let in, and owes no new heartbeat.
local function has_fresh_heartbeat(p, program)
  local heartbeat, asked = unpack(redis.call('MGET', p.prefix .. 'sign:' .. program, p.ASKED))
  return heartbeat and p.now - heartbeat < REFRESH_MS and not (asked and asked - heartbeat >= 0)
end

function turns.record_heartbeat(p, program)
  redis.call('SET', p.prefix .. 'sign:' .. program, p.now_text, 'PX', KEPT_MS)
  redis.call('DEL', p.prefix .. 'doubt:' .. program)
  if leases.program_of(redis.call('GET', p.ACTIVE)) == program then
    redis.call('PEXPIRE', p.ACTIVE, KEPT_MS)
  end
end

-- A node gives up on a silent client long before the mark expires.
function turns.close_poll(p, first_token)
  redis.call('SET', p:closed_poll(first_token), 1, 'PX', KEPT_MS, 'NX')
end

function turns.close(p, consumer)
  if redis.call('GET', p.ACTIVE) == consumer then
    redis.call('DEL', p.ACTIVE)
  end
end

-- Returns the times when a program first asked, and when it first did since it last paused.
local function record_asking(p, program)
  local key = p.prefix .. 'knock:' .. program
  local first, since, latest = string.match(redis.call('GET', key) or '', '^(%d+) (%d+) (%d+)$')
  if not latest or math.abs(p.now - latest) >= ASK_MS then
    first, since = first or p.now_text, latest and math.abs(p.now - latest) < PAUSE_MS and since or p.now_text
    redis.call('SET', key, first .. ' ' .. since .. ' ' .. p.now_text, 'PX', KEPT_MS)
    redis.call('SET', p.ASKED, p.now_text, 'PX', PAUSE_MS)
  end
  return tonumber(first), tonumber(since)
end

-- Returns when some program began to wait for a heartbeat that this one has not sent since.
local function record_doubt(p, program)
  local DOUBT_MS = 3600000
  return redis.call('SET', p.prefix .. 'doubt:' .. program, p.now_text, 'NX', 'GET', 'PX', DOUBT_MS) or p.now
end

local function is_silent(p, program, since)
  return p.now - math.max(since, heartbeat_of(p, program) or 0) >= SILENCE_MS
end

-- Returns the program that holds single leases, if it is the only one; and these messages, or the first of them. Those
-- that a prepared transaction holds do not count.
local function only_holder(p)
  local leased, holder, held = redis.call('ZRANGEBYSCORE', p.LEASED, '-inf', p.now + 2^40, 'LIMIT', 0, 500), nil, {}
  for i, meta in ipairs(leased[1] and redis.call('HMGET', p.META, unpack(leased)) or {}) do
    local its = leases.program_of(leases.token_in(meta))
    if its and holder and its ~= holder then
      return nil
    elseif its then
      holder, held[#held + 1] = its, leased[i]
    end
  end
  return holder, held
end

local function release_if_silent(p, args, since, holder, held)
  local may_lose_leases = holder and string.sub(holder, 1, 1) == 'y'
  for _, seq in ipairs(may_lose_leases and is_silent(p, holder, since) and held or {}) do
    require('queue/retry').end_lease(p, seq, args.max_on_return, 'the consumer stopped sending heartbeats')
  end
end

local function let_in(p, program)
  turns.record_heartbeat(p, program)
  redis.call('DEL', p.prefix .. 'knock:' .. program)
end

local function claim_single(p, args, program)
  states.split_batches(p, math.huge) -- from before the queue had a single active consumer
  if not program then
    local is_taken = redis.call('EXISTS', p.ACTIVE, p.LEASED) > 0
    if is_taken then
      states.note_lease_wanted(p)
    end
    return is_taken and 'standby'
  end
  local active = redis.call('GET', p.ACTIVE)
  if active == args.consumer then
    return not has_fresh_heartbeat(p, program) and let_in(p, program)
  elseif active or redis.call('EXISTS', p.LEASED) == 1 then
    local _, since = record_asking(p, program)
    if active and not is_silent(p, leases.program_of(active), since) then
      return 'standby'
    end
    release_if_silent(p, args, since, only_holder(p))
    if redis.call('EXISTS', p.LEASED) == 1 then
      return 'standby'
    end
  end
  redis.call('SET', p.ACTIVE, args.consumer)
  let_in(p, program)
end

local function claim_shared(p, args, program)
  if has_fresh_heartbeat(p, program) then
    return nil
  elseif not (args.is_admitted or heartbeat_of(p, program)) then
    states.split_batches(p, math.huge)
    local holder, held = only_holder(p)
    if holder and holder ~= program then
      local first, since = record_asking(p, program)
      if (heartbeat_of(p, holder) or 0) <= first and p.now - record_doubt(p, holder) < STANDBY_MS then
        release_if_silent(p, args, since, holder, held)
        return 'unconfirmed'
      end
    end
  end
  let_in(p, program)
end

-- Returns nothing if the consumer may go on; else 'standby', or 'unconfirmed' if a heartbeat is awaited.
-- args    see queue/consume
-- tokens  of the calls, which name their programs if args has no consumer. Those are admitted, so none stands by
function turns.claim(p, args, tokens)
  if args.turns == 'single' then
    return claim_single(p, args, leases.program_of(args.consumer))
  end
  local previous, refusal
  for _, id in ipairs(args.consumer and {args.consumer} or tokens) do
    local program = leases.program_of(id)
    refusal, previous = program ~= previous and claim_shared(p, args, program), program
  end
  return refusal
end

return turns
