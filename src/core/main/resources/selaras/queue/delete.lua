-- Begins or ends the deletion of a queue. From the beginning the queue accepts no messages; at the end it is removed
-- from the catalog.
-- Returns {'mine', definition of the queue, ms when the deletion began} if the caller has to carry out the deletion;
--         {'under way', id} if another deletion is in progress; {'gone'} if this deletion, the awaited one or an
--         earlier one with this request id has ended; or {'none'} if there is no such queue
local c = require('queue/catalog').open(KEYS)
local DELETIONS = KEYS[3] -- hash: name -> id of the deletion in progress, a space, and the ms when it began
local ANSWER = KEYS[4] -- the remembered answer; only for 'begin'
local queue = ARGV[1] -- the name of the queue
local step = ARGV[2] -- 'begin', 'finish' to take over only an abandoned deletion, or 'end'
local own_id = ARGV[3] -- the id of this deletion
local abandoned_ms = tonumber(ARGV[4]) -- the time after which an unfinished deletion counts as abandoned
local awaited = ARGV[5] -- the id of another deletion whose end the caller awaits, or ''
local answer_ms = ARGV[6] -- how long the answer is remembered

local known = redis.call('HGET', c.DEFINITIONS, queue)
local definition = known and string.match(known, '^deleting (.*)$')
local id, began = string.match(redis.call('HGET', DELETIONS, queue) or ' 0', '^(%w*) (%d+)$')
local function remember(answer)
  if step == 'begin' then
    redis.call('SET', ANSWER, answer, 'PX', answer_ms)
  end
end
if step == 'end' then
  if not definition or id ~= own_id then
    return {'none'}
  end
  redis.call('HDEL', c.DEFINITIONS, queue)
  redis.call('HDEL', DELETIONS, queue)
  redis.call('ZREM', c.NAMES, queue)
  redis.call('HDEL', string.sub(c.NAMES, 1, -6) .. 'retired', queue) -- see retire.lua
  return {'gone'}
end
local before = step == 'begin' and redis.call('GET', ANSWER)
if before == 'none' or (before and not definition) then
  return {before}
end
local only_if_begun = step == 'finish' or awaited ~= ''
if not known or (only_if_begun and not definition) then
  local answer = awaited == '' and 'none' or 'gone'
  remember(answer)
  return {answer}
end
local now = require('store/clock').now()
if definition and id ~= own_id and now - tonumber(began) < abandoned_ms then
  return {'under way', id}
end
if not definition then
  redis.call('HSET', c.DEFINITIONS, queue, 'deleting ' .. known)
end
redis.call('HSET', DELETIONS, queue, string.format('%s %.0f', own_id, now))
remember('gone') -- counts only after the end; until then the definition says that the queue is being deleted
return {'mine', definition or known, string.format('%.0f', now)}
