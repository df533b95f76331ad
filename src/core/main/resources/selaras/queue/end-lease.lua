-- Ends the lease of a delivered message now. The receipt stays valid, as it does when the time of a lease is over.
-- Uses    queue/receipt, queue/put-back, queue/report
-- ARGV    after those of receipt.lua: the deliveries after which a message becomes a dead letter
return by_receipt(KEYS, ARGV, function(seq, token, _, max_deliveries)
  take_out(seq)
  report(seq, token, 0)
  put_back(seq, max_deliveries)
end)
