-- Writes one chunk of a backup into each of the KEYS. A call that is sent again changes nothing.
-- Returns 1, or 0 if a key lacks earlier chunks, since Redis has lost them
-- Each chunk has its type, expiry, offset and size (see KeyChunk), the number of its words, and these words.
local HEAD = 5

local COUNT = {LIST = 'LLEN', SET = 'SCARD', SORTED_SET = 'ZCARD', HASH = 'HLEN', STREAM = 'XLEN'}
local ADD = {LIST = 'RPUSH', SET = 'SADD', SORTED_SET = 'ZADD', HASH = 'HSET'}

local function add_entries(key, at, last_word)
  while at <= last_word do
    local last = at + ARGV[at]
    redis.call('XADD', key, unpack(ARGV, at + 1, last))
    at = last + 1
  end
end

-- Returns false if the key lacks earlier chunks.
local function write(key, at, last_word)
  local kind, expires_at, offset, size = unpack(ARGV, at, at + 3)
  if kind == 'STRING' then
    -- a fence that Redis still has is newer than that of the backup
    redis.call('SET', key, ARGV[last_word], 'NX', unpack(expires_at == '0' and {} or {'PXAT', expires_at}))
    return true
  elseif offset == '0' then
    redis.call('UNLINK', key)
  end
  local present = redis.call(COUNT[kind], key)
  if present ~= tonumber(offset) then
    return present >= offset + size
  elseif kind == 'STREAM' then
    add_entries(key, at + HEAD, last_word)
  else
    redis.call(ADD[kind], key, unpack(ARGV, at + HEAD, last_word))
  end
  if expires_at ~= '0' then
    redis.call('PEXPIREAT', key, expires_at)
  end
  return true
end

local time = redis.call('TIME')
local now, at = time[1] * 1000 + time[2] / 1000, 1
for _, key in ipairs(KEYS) do
  local expires_at, following = tonumber(ARGV[at + 1]), at + HEAD + ARGV[at + HEAD - 1]
  if (expires_at == 0 or expires_at > now) and not write(key, at, following - 1) then
    return 0
  end
  at = following
end
return 1
