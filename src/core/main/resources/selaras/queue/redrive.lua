-- Redrives dead letters: each becomes a new message at the end of the partition, produced now and never delivered.
-- Uses    queue/placing, queue/dead-letters
-- Returns the last sequence when the first run began, then the new id of each message
local only = ARGV[1] -- the sequence of the only dead letter to redrive, or '' for all
local random = ARGV[2] -- the random part of its id, or ''
local last = ARGV[3] -- the last sequence when the first run began, so that none comes twice; '' in the first run
local most = ARGV[4] -- the maximum number of dead letters
local bytes_max = tonumber(ARGV[5]) -- the size after which this run ends
local by_key = ARGV[6] == '1' -- whether the queue is ordered by key
local answer_ms = ARGV[7] -- how long the answer is remembered

local known = redis.call('GET', ANSWER)
if known then
  return cmsgpack.unpack(known)
end
if last == '' then
  last = redis.call('HGET', COUNTS, 'sequence') or '0'
end
local from, to = '-inf', last
if only ~= '' then
  from, to = only, only
end

local function send_again(seq, letter)
  local new = string.format('%.0f', count_new(1))
  local packed = pack_message(letter.random, NOW, pack_content(letter.key, letter.text))
  redis.call('HSET', BODY, new, packed)
  local extras = redis.call('HGET', EXTRAS, seq)
  if extras then
    redis.call('HSET', EXTRAS, new, extras)
    redis.call('HDEL', EXTRAS, seq)
  end
  redis.call('HDEL', LETTERS, seq)
  redis.call('HDEL', ERRORS, seq)
  redis.call('ZREM', DEAD, seq)
  if not (places_by_terms(new, packed, extras, now, by_key) or by_key and waits(new, packed, now)) then
    redis.call('RPUSH', FRESH, new)
    announce()
  end
  return new .. '-' .. letter.random
end

local answer, bytes = {last}, 0
for _, seq in ipairs(redis.call('ZRANGEBYSCORE', DEAD, from, to, 'LIMIT', 0, most)) do
  if bytes >= bytes_max then
    break
  end
  local letter = read_letter(seq)
  if random == '' or random == letter.random then
    bytes = bytes + #letter.packed
    answer[#answer + 1] = send_again(seq, letter)
  end
end
redis.call('SET', ANSWER, cmsgpack.pack(answer), 'PX', answer_ms)
return answer
