-- Writes a chunk of a backup into its key. A chunk that is sent again changes nothing.
-- Returns 1, or 0 if the key lacks earlier chunks, since Redis has lost them
local KEY = KEYS[1]
local kind, expires_at = ARGV[1], ARGV[2] -- see KeyChunk, also for the words
local offset, size = tonumber(ARGV[3]), tonumber(ARGV[4])
local FIRST_WORD = 5

local COUNT = {LIST = 'LLEN', SET = 'SCARD', SORTED_SET = 'ZCARD', HASH = 'HLEN', STREAM = 'XLEN'}
local ADD = {LIST = 'RPUSH', SET = 'SADD', SORTED_SET = 'ZADD', HASH = 'HSET'}

local function add_entries()
  local at = FIRST_WORD
  while at <= #ARGV do
    local last = at + tonumber(ARGV[at])
    redis.call('XADD', KEY, unpack(ARGV, at + 1, last))
    at = last + 1
  end
end

local time = redis.call('TIME')
if expires_at ~= '0' and tonumber(expires_at) <= time[1] * 1000 + time[2] / 1000 then
  return 1
end
if kind == 'STRING' then
  -- a fence that Redis still has is newer than that of the backup
  if not redis.call('SET', KEY, ARGV[FIRST_WORD], 'NX') then
    return 1
  end
else
  if offset == 0 then
    redis.call('UNLINK', KEY)
  end
  local present = redis.call(COUNT[kind], KEY)
  if present ~= offset then
    return present >= offset + size and 1 or 0
  elseif kind == 'STREAM' then
    add_entries()
  else
    redis.call(ADD[kind], KEY, unpack(ARGV, FIRST_WORD))
  end
end
if expires_at ~= '0' then
  redis.call('PEXPIREAT', KEY, expires_at)
end
return 1
