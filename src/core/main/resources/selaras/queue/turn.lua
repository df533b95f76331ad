-- Decides whether a consumer may have messages now, so that none overtakes those that a dead program holds.
--
-- In a usual queue, a new program stands by while one other program holds messages and has given no sign since the new
-- one knocked. In a queue with a single active consumer, all others stand by until that one has closed or fallen
-- silent, and no message is leased.
--
-- Silence counts only while the caller keeps knocking. So an outage of the cluster makes no program look dead.
-- Uses    queue/signs, queue/batches
-- Calls   queue/take-over
-- Returns false if the consumer may go on; else 'standby', or 'unconfirmed' if a sign of life is awaited
local mark = ARGV[1] -- that of the consumer or its program; '' if it has no name
local is_single = ARGV[2] == '1'
local max_deliveries = ARGV[3]
local SILENCE_MS, KNOCK_MS, PAUSE_MS = 5000, 1000, 2500
local STANDBY_MS = 35000 -- longer than the usual leases; a longer one must not stop the queue
local program = program_of(mark)

if is_single then
  split_batches(math.huge) -- from before the queue had a single active consumer
end
if not program then
  local is_taken = redis.call('EXISTS', ACTIVE, LEASED) > 0
  if is_taken then
    redis.call('HSET', COUNTS, 'full', 1) -- the end of a lease wakes the caller
  end
  return is_taken and 'standby'
end
local sign, active = unpack(redis.call('MGET', SIGN .. program, ACTIVE))

-- Returns the times of the first knock, and of the first one since the caller last paused.
local function knock()
  local key = PREFIX .. 'knock:' .. program
  local first, since, latest = string.match(redis.call('GET', key) or '', '^(%d+) (%d+) (%d+)$')
  if not latest or math.abs(now - latest) >= KNOCK_MS then
    first, since = first or NOW, latest and math.abs(now - latest) < PAUSE_MS and since or NOW
    redis.call('SET', key, first .. ' ' .. since .. ' ' .. NOW, 'PX', 30000)
    redis.call('SET', PREFIX .. 'knocked', NOW, 'PX', PAUSE_MS)
  end
  return tonumber(first), tonumber(since)
end

local function sign_of(other)
  return tonumber(redis.call('GET', SIGN .. other) or 0)
end

-- Returns when some program began to wait for a sign that another one has not given since.
local function doubted_since(other)
  local DOUBT_MS, key = 3600000, PREFIX .. 'doubt:' .. other
  return redis.call('SET', key, NOW, 'NX', 'GET', 'PX', DOUBT_MS) or now
end

local function is_silent(other, since)
  return now - math.max(since, sign_of(other)) >= SILENCE_MS
end

-- Returns the program that holds messages, if it is the only one; and these messages, or the first of them. Those that
-- a prepared transaction holds do not count.
local function only_holder()
  split_batches(math.huge)
  local leased, holder, held = redis.call('ZRANGEBYSCORE', LEASED, '-inf', now + 2^40, 'LIMIT', 0, 500), nil, {}
  for i, meta in ipairs(leased[1] and redis.call('HMGET', META, unpack(leased)) or {}) do
    local its = meta and program_of(string.match(meta, '^%d+:(%w*)'))
    if its and holder and its ~= holder then
      return nil
    elseif its then
      holder, held[#held + 1] = its, leased[i]
    end
  end
  return holder, held
end

local function take_over_if_silent(holder, held, since)
  if holder and string.sub(holder, 1, 1) == 'y' and is_silent(holder, since) then
    take_over(KEYS, {max_deliveries, unpack(held)})
  end
end

if is_single and active ~= mark then
  if active or redis.call('EXISTS', LEASED) == 1 then
    local _, since = knock()
    if active and not is_silent(program_of(active), since) then
      return 'standby'
    end
    local holder, held = only_holder()
    take_over_if_silent(holder, held, since)
    if redis.call('EXISTS', LEASED) == 1 then
      return 'standby'
    end
  end
  redis.call('SET', ACTIVE, mark)
  sign = false
elseif not is_single and not sign then
  local holder, held = only_holder()
  if holder and holder ~= program then
    local first, since = knock()
    if sign_of(holder) <= first and now - doubted_since(holder) < STANDBY_MS then
      take_over_if_silent(holder, held, since)
      return 'unconfirmed'
    end
  end
end
if not (sign and has_fresh_sign(program)) then
  give_sign(program)
  redis.call('DEL', PREFIX .. 'knock:' .. program)
end
return false
