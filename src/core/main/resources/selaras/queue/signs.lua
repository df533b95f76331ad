-- The signs of life of the programs that consume a partition. ConsumerName in Java makes the marks of programs and
-- consumers, with which the tokens of their receipts begin. These keys begin with PREFIX, and all expire:
--   sign:<program>   the time in ms of its latest sign. It exists only for a program that was let in
--   knock:<program>  of a program that stands by: the times of its first call, of its first call since it last paused,
--                    and of its latest call
--   doubt:<program>  of a program that holds messages: since when others have waited for its sign
--   knocked          the time of the latest knock, which the others answer with a sign
--   active           the mark of the active consumer, in a queue that has only one
-- Uses    queue/prelude, queue/clock
local SIGN, ACTIVE = PREFIX .. 'sign:', PREFIX .. 'active'

local function program_of(mark)
  return string.match(mark, '^[xy]%x%x%x%x%x%x%x%x')
end

-- Returns whether a program was let in, and owes no new sign.
local function has_fresh_sign(program)
  local REFRESH_MS = 10000
  local sign, knocked = unpack(redis.call('MGET', SIGN .. program, PREFIX .. 'knocked'))
  return sign and now - sign < REFRESH_MS and not (knocked and knocked - sign >= 0)
end

local function give_sign(program)
  local SIGN_MS = 30000
  redis.call('SET', SIGN .. program, NOW, 'PX', SIGN_MS)
  redis.call('DEL', PREFIX .. 'doubt:' .. program)
  if program_of(redis.call('GET', ACTIVE) or '') == program then
    redis.call('PEXPIRE', ACTIVE, SIGN_MS)
  end
end
