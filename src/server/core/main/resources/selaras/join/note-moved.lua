-- Notes that the messages with some seqs, which name the joins with some ids, move to another queue (join/holds).
--   copies  where each is now, if that is a dead-letter queue
local p = require('queue/partition').open(args)

for i, id in ipairs(args.ids) do
  local join = require('join/holds').join_of_step(p, id, args.seqs[i])
  if join then
    join.moved_at, join.step_copy = p.now, args.copies and args.copies[i] or join.step_copy
    require('join/joins').save(p, join)
  end
end
