-- Holds delivered messages for a transaction: their leases do not end, and their receipts are refused until
-- end-hold.lua. A repeated call has no effect. The mark is in META behind the token. It has a capital letter, so no
-- receipt of a client can contain it. ANSWER exists if the transaction has ended.
-- Uses    queue/held, queue/clock, queue/report
-- Calls   pace/refile
-- Returns 1, or 0 at the first receipt that is not that of the latest delivery
local mark = ARGV[1] -- the mark of the transaction
local deadline = tonumber(ARGV[2]) -- the time in ms after which the end of the transaction may be forgotten
local RECEIPTS = 2 -- after so many arguments come the sequence, delivery and token of each message
local FOREVER = 36500 * 86400000

for i = RECEIPTS + 1, #ARGV, 3 do
  local seq, delivery, token = unpack(ARGV, i, i + 2)
  if not held(seq, delivery, token .. mark) then
    local meta = held(seq, delivery, token)
    if not meta or now > deadline or redis.call('EXISTS', ANSWER) == 1 then
      return 0
    end
    meta.token = token .. mark
    write_meta(seq, meta)
    local had_ended = redis.call('ZREM', AGAIN, seq) == 1
    redis.call('ZADD', LEASED, now + FOREVER, seq)
    if had_ended and exists(LANES) then
      refile(KEYS, {seq})
    end
    report(seq, token, FOREVER)
  end
end
return 1
