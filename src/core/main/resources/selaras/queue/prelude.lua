-- The common beginning of the scripts for a partition of a queue. It is short, as are the parts after it, and a script
-- uses only the parts that it needs: Redis creates each function of a script anew at every call.
--
-- KEYS, all of one partition and so in one hash slot:
--   1 fresh    list: the sequence number of each message that has been ready since it was produced, oldest first
--   2 again    sorted set: sequence, scored by itself, of the other ready messages, which were leased or delayed
--              before, or waited behind another message with their key, or have terms (terms.lua), or were seen by a
--              selector (search.lua). A priority changes the score, and so does a move to the back (take.lua)
--   3 leased   sorted set: sequence, scored by the time in ms when the lease ends
--   4 delayed  sorted set: sequence, scored by the time in ms when the delay ends
--   5 body     hash: sequence -> the packed message (message.lua); its text is stored only here
--   6 meta     hash: sequence -> the deliveries (meta.lua), of messages that were delivered
--   7 tails    hash: key -> sequence of the youngest message with this key; only in a queue ordered by key,
--              and for the groups that consumers have begun (groups.lua)
--   8 next     hash: sequence -> <sequence>:<ms when due> of the message with the same key that waits behind it
--   9 dead     sorted set: sequence, scored by itself, of the dead letters
--  10 grave    hash: sequence -> <reason>:<ms when it became a dead letter>:<deliveries>:<ms of the first
--              delivery>:<ms of the latest delivery>:<value in body>
--  11 counts   hash with these fields:
--              sequence: the last sequence number; delivered, acknowledged, expired: totals;
--              dropped: the total of messages that made room for copies; size, mixed: see room.lua;
--              quiet: see quiet.lua;
--              older, newer: samples of the first three numbers;
--              base: the sequence number before the first message, if the queue was deleted before;
--              purged: the last sequence number when messages and dead letters were purged together;
--              full: set if a consumer was refused since the maximum number of messages was leased;
--              batched, batch_end: see batches.lua;
--              stopped: see pace/stopped.lua; lanes: see pace/tend.lua; cancelled: a total
--  12 answer   string with a time to live: the remembered answer to this request id. If there is none, or if calls
--              that share a script have their own keys for answers, this is a key that is
--              never written. It is needed all the same: while Redis Cluster moves the slot, it refuses a script
--              before the start only if one of the keys is missing. Otherwise the script could fail in the middle, at
--              a key that has moved.
-- Six more keys are not passed in KEYS, and begin with PREFIX like the others:
--     gone     the last sequence number of a deleted queue, for as long as a deduplication id may be remembered
--     batches  hash: token -> the messages that are leased as a batch, and so are in neither 3 nor 6 (batches.lua)
--     traces   hash: sequence -> the extras (message.lua), of messages and dead letters that have some
--     due      hash: sequence -> ms when the latest delay ended that held the message back. Its retention counts from
--              then, so that no delay uses it up.
--     errors   hash: sequence -> the latest error that a consumer has reported for a message or dead letter
--     excused  hash: sequence -> how many deliveries of the message do not count. Such a message is in errors too
-- Nodes of earlier releases do not know these hashes; give-back.lua removes what they leave there.
-- A message is in exactly one of 1 to 4 or in a batch, waits in 8, or is in 9. Its text is in 5, or in 10 if it is a
-- dead letter.
-- In a queue ordered by key, the messages with the same key form a chain: only the first one can be ready, leased or
-- delayed, and the others wait. Only a consumer that asks for several messages of a key leases some of those too. They
-- keep their places in the chain, and are in a further key until they are the first of it or leave it:
--     follows  sorted set: sequence, scored by the sequence before it in the chain
-- Three keys exist only in a queue with priorities, times to live or selectors:
--     terms     exists while a message may have terms (terms.lua)
--     expiries  sorted set: sequence, scored by the ms when it expires, of the messages with a time to live that are
--               not leased. One that waits in a chain is also in follows, so that it can leave the chain
--     returns   list with a time to live: a random text, then each sequence that ready.lua has put into AGAIN since
-- Further keys exist only in a queue that is paced (pace/keys.lua), or has messages with names:
--     names     hash: =<name> -> sequence of the latest message with this name, and that sequence -> =<name>
-- A message id is <partition>-<sequence>-<random>.
-- Each script takes O(log n) time for each message that it touches, in a queue of n messages.
--
-- Some scripts carry out several calls at once (ScriptCall in Java), since a further command costs Redis many times as
-- much as a further element of a command. Each call gets the same answer as if they had come one after the other. After
-- the common keys and arguments come those of the calls, which all have the same number: the first of each call, then
-- the second of each, and so on.
local PARTITION_KEYS = 12
local FRESH, AGAIN, LEASED, DELAYED, BODY, META, TAILS, NEXT, DEAD, LETTERS, COUNTS, ANSWER =
  unpack(KEYS, 1, PARTITION_KEYS)
local PREFIX = string.sub(COUNTS, 1, -7)
local EXTRAS, DUE, ERRORS = PREFIX .. 'traces', PREFIX .. 'due', PREFIX .. 'errors'
local FOLLOWS, EXCUSED, BATCHES = PREFIX .. 'follows', PREFIX .. 'excused', PREFIX .. 'batches'
local HAS_TERMS, EXPIRIES, RETURNS = PREFIX .. 'terms', PREFIX .. 'expiries', PREFIX .. 'returns'
local LANES, NAMED = PREFIX .. 'lanes', PREFIX .. 'names'
local UNPACK_MAX = 6000 -- the most values for one unpack; the Lua stack has room for about 8000

-- What this script and those that it calls have found out or done in the partition.
NOTES[PREFIX] = NOTES[PREFIX] or {}
local noted = NOTES[PREFIX]

-- Returns whether a key exists, and asks Redis only once. Whoever creates the key afterwards has to note that.
local function exists(key)
  if noted[key] == nil then
    noted[key] = redis.call('EXISTS', key) == 1
  end
  return noted[key]
end

-- Runs a command for a list of any length, also an empty one. Returns the sum of its replies.
local function call_with_all(command, key, list)
  local sum = 0
  for from = 1, #list, UNPACK_MAX do
    sum = sum + redis.call(command, key, unpack(list, from, math.min(from + UNPACK_MAX - 1, #list)))
  end
  return sum
end

-- Notifies the waiting consumers on all nodes that messages of the queue are ready, at most once in a script.
-- Without waiting consumers the channel of the queue has no subscribers, and the notification costs almost nothing.
-- new_id  the id of a message that this script has stored, if any. A node that has taken it need not ask again
local function announce(new_id)
  if not noted.has_announced then
    local queue, partition = string.match(FRESH, '{(.+)/(%d+)}')
    redis.call('PUBLISH', 'selaras:q:ready:' .. queue, new_id and '#' .. partition .. '-' .. new_id or '')
    noted.has_announced = true
  end
end
