-- Remembers the answers to request ids of clients. RememberedAnswers is its counterpart in Java.
--
-- A plain id has a key of its own. The numbered ids of a series share one key, whose value has the latest number and
-- its answer. A request with a lower number is a delayed duplicate, and is answered with 'superseded'. Each answer
-- renews the life of the key, so a duplicate is refused for at least as long as a plain key would answer it.
--
-- For a numbered id, KEYS has a reference in the place of the key: <stem>\30<number><mode><own key>
--   stem     followed by \30, it is the key of the series
--   mode     s to write that key. Nodes of release 0.3 know only the own key, so during an upgrade the mode is p, and
--            that is written. Both are always read, since two attempts of a call may see different modes.
--   own key  the key that the id would have if it were plain; left out if that is <stem><number>
-- The value of a series is <number><own key>\30<answer>. No two calls in one script are of the same series (RoundTrip).

-- Returns the own key of a request. For a numbered id, also returns the key of its series, the beginning of the value
-- there, and whether that key is to be written.
local function keys_of_answer(reference)
  local at = string.find(reference, '\30', 1, true)
  if not at then
    return reference
  end
  local digits, mode, own = string.match(reference, '^(%d+)(.)(.*)$', at + 1)
  local own_key = own == '' and string.sub(reference, 1, at - 1) .. digits or own
  return own_key, string.sub(reference, 1, at), digits .. own .. '\30', mode == 's'
end

-- Returns a list with the remembered answer, 'superseded' or false for each of the references in a range.
local function recall_answers(references, from, to)
  local count, keys, heads, places = to - from + 1, {}, {}, {}
  for i = 1, count do
    local own_key, of_series, head = keys_of_answer(references[from + i - 1])
    keys[i] = own_key
    if of_series then
      local next_one = #heads + 1
      keys[count + next_one], heads[next_one], places[next_one] = of_series, head, i
    end
  end
  local known = redis.call('MGET', unpack(keys))
  for i, head in ipairs(heads) do
    local latest = known[count + i]
    known[count + i] = nil
    if latest and not known[places[i]] then
      if string.sub(latest, 1, #head) == head then
        known[places[i]] = string.sub(latest, #head + 1)
      elseif tonumber(string.match(latest, '^%d+')) >= tonumber(string.match(head, '^%d+')) then
        known[places[i]] = 'superseded'
      end
    end
  end
  return known
end

-- for_ms  '0' for a step of a script that remembers its outcome itself
local function keep_answer(reference, answer, for_ms)
  if for_ms == '0' then
    return
  end
  local own_key, of_series, head, is_in_series = keys_of_answer(reference)
  if is_in_series then
    redis.call('SET', of_series, head .. answer, 'PX', for_ms)
  else
    redis.call('SET', own_key, answer, 'PX', for_ms)
  end
end
