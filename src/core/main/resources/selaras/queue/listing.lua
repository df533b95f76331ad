-- The common part of search.lua and list-ready.lua, which show ready messages without their texts to a selector. A
-- list has the sequence, the score and the extras or '' of each message.
-- Uses    queue/put-back
local LIST_BYTES = 1000000 -- the size of the extras after which a list ends
local TIES = 2 -- a message that has moved to the back (take.lua) can have the score of one other message

-- Adds a message to a list, and returns the size of its extras.
local function list_message(list, seq, score)
  local extras, last = redis.call('HGET', EXTRAS, seq) or '', #list
  list[last + 1], list[last + 2], list[last + 3] = seq, score, extras
  return #extras
end

-- Returns a page, and its last score if more messages follow. It never ends between two messages with one score.
-- most    the number of messages after which the page ends
-- sorted  the sequence and the score of each message after the beginning, at least most + TIES if there are so many
local function page_of(sorted, most)
  local page, bytes = {}, 0
  for i = 1, #sorted, 2 do
    if (i > 2 * most or bytes >= LIST_BYTES) and sorted[i + 1] ~= sorted[i - 1] then
      return page, sorted[i - 1]
    end
    bytes = bytes + list_message(page, sorted[i], sorted[i + 1])
  end
  return page, nil
end
