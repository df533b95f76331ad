-- A step of the function take in take.lua: finds the next of the selected messages that is still ready. The digest of
-- its extras must be the same too, since a sequence may be given again after Redis has lost its latest writes.
back = false
while not back and passed < #selected do
  passed = passed + 1
  local seq, digest = string.match(selected[passed], '^(%d+):(%x+)$')
  back = redis.call('ZSCORE', AGAIN, seq)
    and string.sub(redis.sha1hex(redis.call('HGET', EXTRAS, seq) or ''), 1, #digest) == digest
    and seq
end
