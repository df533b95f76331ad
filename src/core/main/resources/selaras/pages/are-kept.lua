-- Returns 1 while pages/keep keeps all pages, else 0. Pages are deleted after this answer. It is a script so that it
-- needs the acknowledgement of the replicas, which a deposed master with an old catalog does not get.
return redis.call('EXISTS', args.RUNNING)
