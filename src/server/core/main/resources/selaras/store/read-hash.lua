-- Returns the time in ms, and a list with each field of HASH and its value. The time is 0 if there are none, so that
-- polling an empty hash causes no write (Polling in Java).
local fields = redis.call('HGETALL', args.HASH)
return {fields[1] and require('store/clock')() or 0, fields}
