-- Returns the bytes of the finished jobs that are still in Redis.
return tonumber(redis.call('HGET', args.COUNTS, 'result_bytes') or 0)
