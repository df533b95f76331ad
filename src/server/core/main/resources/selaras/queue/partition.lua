-- A partition of a queue, as one call sees it: the names of its keys, the time, and what the call has found out. The
-- other modules take it as their first parameter, p.
--
-- A script gets two keys of the partition: COUNTS, and NONE, which is never written. While Redis Cluster moves a
-- slot, it refuses a script before its start only if one of the given keys is missing. Without the second key, a script
-- could fail in the middle, at a key that has moved.
--
-- Some scripts carry out several calls at once (ScriptCall in Java), since a further command costs Redis many times as
-- much as a further element of a command. Each call gets the same answer as if they had come one after the other. The
-- lists in args then have the elements of one call after the other, and args.calls is the number of calls.
--
-- A message is known by its sequence number, seq. Its id is <partition>-<sequence>-<random>. Each script takes
-- O(log n) time for each message that it touches, in a queue of n messages.
--
-- COUNTS is a hash with these fields, and those of queue/audit, queue/bytes, queue/discards, queue/fresh, queue/leases,
-- queue/losses, job/, pages/ and pace/:
--   drops         see topic/dropping
--   purged        the last sequence number when messages and dead letters were purged together
--   delivered, acknowledged, expired, cancelled, dropped
--                 totals; dropped counts the messages that made room for copies from a topic
--   older, newer  samples of the time, sequence, delivered and acknowledged
--   older_usage, newer_usage
--                 samples of the time, and of what the partition holds (bytes.sample)
--   full          set if a consumer was refused since the maximum number of messages was leased
--   untidy        set by a purge that may have left entries behind (states.remove_leftovers)
--   lost_tails    the cursor of states.remove_lost_tails, while LOST_TAILS exists
--   quiet         the last sequence of an empty partition, and the time when that was first seen
local clock = require 'store/clock'

local partition = {}

-- The ends of the keys, which all begin with p.prefix. Each is described in the module that owns it.
local ENDINGS = {
  -- queue/states, queue/fresh and queue/lifecycle
  FRESH = 'fresh', PARTS = 'parts', AGAIN = 'again', DELAYED = 'delayed', LEASED = 'leased', META = 'meta',
  BATCHES = 'batches', TAILS = 'tails', NEXT = 'next', FOLLOWS = 'follows', DEAD = 'dead', DUE = 'due',
  EXCUSED = 'excused', HAS_OPTIONS = 'terms', EXPIRIES = 'expiries', GONE = 'gone', TOGETHER = 'meta:together',
  LOST_TAILS = 'tails:lost',
  -- queue/raise-version
  VERSION = 'version',
  -- queue/texts
  BODY = 'body', EXTRAS = 'traces', LETTERS = 'grave', ERRORS = 'errors',
  -- queue/bytes, queue/names, queue/search, queue/turns and pace/limits
  COUNTED = 'counted', NAMED = 'names', RETURNS = 'returns', ACTIVE = 'active', ASKED = 'knocked', PERMITS = 'permits',
  -- pace/lanes and pace/backlog
  LANES = 'lanes', LINED = 'lanes:ready', PLACES = 'lanes:places', BUSY = 'lanes:leased', TURNS = 'lanes:turns',
  WAKES = 'lanes:wakes', SOUGHT = 'lanes:sought', CLOCKS = 'lanes:clocks', IDLE = 'lanes:idle',
  BACKLOG = 'lanes:backlog',
  -- pages/pages
  PAGES = 'pages', PAGE_INDEX = 'pages:index', PAGE_OUT = 'pages:out', PAGES_THIN = 'pages:thin',
  -- job/records, job/running, job/outcomes and job/finished
  JOBS = 'jobs', JOB_OF = 'jobs:open', JOBS_ENDED = 'jobs:ended', NOTICES = 'jobs:notices', RUNNING = 'jobs:running',
  PURGES = 'jobs:purges', JOBS_INDEX = 'jobs:index',
  -- join/joins, join/holds, join/parts and join/plain-steps
  JOINS = 'joins', JOIN_TEXTS = 'joins:texts', JOINS_OPEN = 'joins:all-open', JOINS_DUE = 'joins:due',
  JOIN_VISITS = 'joins:visits', JOINS_HELD = 'joins:held', JOINS_COPIES = 'joins:copies', JOIN_STEPS = 'joins:steps',
  -- rerun/entries and rerun/scheduled
  RERUNS = 'jobs:reruns', SCHEDULED_RERUNS = 'jobs:reruns:scheduled',
  -- archive/catalog and archive/index
  ARCHIVE = 'archive', ARCHIVE_PAGES = 'archive:pages', ARCHIVE_INFO = 'archive:info', ARCHIVE_INDEX = 'archive:index',
  -- topic/log and topic/sources
  LOG = 'body', SUBSCRIPTIONS = 'meta', CURRENT = 'tails', POSITIONS = 'next', SOURCES = 'sources'
}

-- A key gets its name when it is first needed. The functions of this module are also methods of a partition.
local NAMING = {
  __index = function(names, field)
    names[field] = ENDINGS[field] and names.prefix .. ENDINGS[field] or partition[field]
    return rawget(names, field)
  end
}

-- By the key of the counts: the metatable that gives a partition the names of its keys. They never change, so they are
-- kept until the next garbage collection.
local named = setmetatable({}, {__mode = 'v'})

function partition.pack_versions(changed, deleted)
  return changed .. ' ' .. deleted
end

function partition.unpack_versions(stored)
  return string.match(stored or '0 0', '^(%d+) (%d+)$')
end

-- Aborts the script if the queue has changed since its node read the definition (VersionCheck in Java). A definition
-- that this call has already verified is only outdated by a deletion. So a script opens its partition before it writes.
local function check_version(versions, args)
  if versions then
    local changed, deleted = partition.unpack_versions(versions)
    if tonumber(args.is_verified and deleted or changed) > args.version then
      error('STALEVERSION ' .. changed, 0)
    end
  end
end

local function create(args)
  local names = named[args.COUNTS]
  if not names then
    local prefix = string.sub(args.COUNTS, 1, -7)
    local queue, index = string.match(prefix, '{(.+)/(%d+)}')
    local known = {COUNTS = args.COUNTS, prefix = prefix, channel = 'selaras:q:ready:' .. queue, index = index}
    names = {__index = setmetatable(known, NAMING)}
    named[args.COUNTS] = names
  end
  return setmetatable({
    now = false, now_text = false, time = false, exists = {}, has_announced = false, has_split = false,
    has_buried = false, in_parts = false, announced_due = false
  }, names)
end

-- Returns a partition without the time, for a call that seldom needs it.
function partition.open_without_clock(args)
  local p = create(args)
  check_version(args.version and redis.call('GET', p.VERSION), args)
  return p
end

function partition.read_clock(p)
  p.now, p.now_text, p.time = clock()
  return p
end

function partition.open(args)
  return partition.read_clock(partition.open_without_clock(args))
end

-- Returns the partition and the results of answers.recall, which reads the version at no extra cost.
function partition.open_with_answers(args)
  local p = create(args)
  local known, keep_answer, versions = require('store/answers').recall(args, args.version and p.VERSION)
  check_version(versions, args)
  return partition.read_clock(p), known, keep_answer
end

-- Returns whether a key exists, and asks Redis only once. Whoever creates the key afterwards notes that in p.exists.
function partition.has(p, name)
  if p.exists[name] == nil then
    p.exists[name] = redis.call('EXISTS', p[name]) == 1
  end
  return p.exists[name]
end

-- Finds out with one command that neither of two keys exists, if that is so.
function partition.note_if_both_lack(p, name, other)
  local exists = p.exists
  if exists[name] == nil and exists[other] == nil and redis.call('EXISTS', p[name], p[other]) == 0 then
    exists[name], exists[other] = false, false
  end
end

-- Notifies the waiting consumers on all nodes that messages of the queue are ready, at most once in a call.
-- Without waiting consumers the channel of the queue has no subscribers, and the notification costs almost nothing.
-- new_id  the id of a message that this call has stored, if any. A node that has taken it need not ask again
function partition.announce(p, new_id)
  if not p.has_announced then
    redis.call('PUBLISH', p.channel, new_id and '#' .. p.index .. '-' .. new_id or '')
    p.has_announced = true
  end
end

-- Tells the waiting consumers on all nodes when to ask again, so that they need not ask in a loop until then.
function partition.announce_time(p, time)
  redis.call('PUBLISH', p.channel, string.format('%.0f', time - p.now))
end

-- Does the same for a delay that ends soon. The sweep announces the others in time.
function partition.announce_delay(p, due)
  local LOOK_AHEAD_MS = 1500
  if due and due - p.now <= LOOK_AHEAD_MS and due < (p.announced_due or math.huge) then
    p.announced_due = due
    p:announce_time(math.max(due, p.now) + 1)
  end
end

-- Returns the key that marks a poll as withdrawn (queue/withdraw).
function partition.closed_poll(p, first_token)
  return p.prefix .. 'closed:' .. first_token
end

-- Returns for how many ms an empty partition or topic has been seen without a new message, and notes this look.
function partition.note_quiet(p)
  local sequence, quiet = unpack(redis.call('HMGET', p.COUNTS, 'sequence', 'quiet'))
  local seen, since = string.match(quiet or '', '^(%d+) (%d+)$')
  if seen ~= (sequence or '0') then
    redis.call('HSET', p.COUNTS, 'quiet', (sequence or '0') .. ' ' .. p.now_text)
    return 0
  end
  return math.max(0, p.now - since)
end

return partition
