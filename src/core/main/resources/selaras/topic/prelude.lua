-- The common beginning of the scripts for a topic. A topic is a hidden queue with one partition, and uses five of its
-- keys in its own way:
--   LOG            stream: the messages that some subscription has not passed yet. The id of an entry is the sequence
--                  of the message; its values are its number and the message as message.lua shows it, with the time
--                  when its delay ends in place of the first delivery
--   SUBSCRIPTIONS  hash: id -> definition, which never changes; a changed subscription is a new one
--   CURRENT        hash: queue -> id of its subscription, unless that has ended
--   POSITIONS      hash: id -> <sequence> <number> <last number> <state> <queue>. Sequence and number are those of the
--                  last message that the subscription has passed. The last number is - until the subscription ends
--   COUNTS         hash with these fields:
--                  definition, depth_max: the settings; the definition is missing if the topic is deleted
--                  sequence, published: the sequence and the number of the latest message
--                  base: the sequence when the topic was created, before which no deduplication id counts
--                  largest: the size of the largest message since LOG was empty
--                  awake: set from a notification until the forwarder finds nothing to do
-- Numbers count the messages from 1. Sequences are the time in microseconds, or more. So they also grow if the topic
-- is created again, or if Redis loses its latest writes, and no queue takes a new message for one that it has had.
-- Uses    queue/prelude, queue/clock
local LOG, SUBSCRIPTIONS, CURRENT, POSITIONS = BODY, META, TAILS, NEXT
local microseconds = clock[1] * 1000000 + clock[2]
