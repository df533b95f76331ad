-- Names the keys of the scripts for transactions, which are all in one hash slot.
-- The first key is a hash: id -> state, ms when the transaction was prepared or decided, and the summary for lists as
-- JSON, separated by spaces.
local ENTRIES = KEYS[1]
local MESSAGES = KEYS[2] -- hash: id -> the messages as JSON
local OUTCOME = KEYS[3] -- with a time to live: 'rolled back', or 'committed' and the number of messages
local RECEIPTS = KEYS[4] -- hash: id -> the receipts as JSON, until they are settled after the end of the transaction
local HEURISTIC = KEYS[5] -- hash: id -> ms when it ended without its XA coordinator, and 'committed' or 'rolled back'
