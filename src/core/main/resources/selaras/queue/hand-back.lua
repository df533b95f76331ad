-- Puts a message that reached no consumer back in its place. The delivery does not count.
-- Uses    queue/receipt, queue/put-back, queue/report
return by_receipt(KEYS, ARGV, function(seq, token, meta)
  report(seq, token, 0)
  hand_back(seq, meta)
end)
