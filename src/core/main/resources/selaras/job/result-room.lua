-- An acknowledgement is never refused, so the memory for results is limited when jobs are delivered. While results can
-- move to pages, deliveries pause only if Redis is under memory pressure and the pager is a whole quota behind.
-- Otherwise each running job reserves space for its largest result.
--   result_max                  the size of that result
--   least_share, pages_history  see pages/memory
--   disks_full, is_crowded
-- Returns how many messages may be leased, or nil if there is no limit.
return function(p, args)
  local BESIDES_RESULT = 2000 -- a record with its progress, or an error
  local can_leave = args.pages_history and not args.disks_full
  if args.least_share == 0 or can_leave and not args.is_crowded or not p:has('JOB_OF') then
    return nil
  end
  local left = args.least_share - (redis.call('HGET', p.COUNTS, 'result_bytes') or 0)
  if can_leave and left > 0 then
    return nil
  end
  return math.max(0, math.ceil(left / (args.result_max + BESIDES_RESULT)))
end
