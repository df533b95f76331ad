-- Keeps all nodes from deleting pages, while a backup runs.
-- The key:
--   RUNNING  exists for that time
-- The argument:
--   keep_ms  how long
redis.call('SET', args.RUNNING, '', 'PX', args.keep_ms)
return 1
