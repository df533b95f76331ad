-- Tells the lanes of messages that have become ready, were leased again, or are no longer ready or leased.
-- Uses    pace/lanes
-- ARGV    the sequence of each message
file_messages(ARGV, math.huge)
