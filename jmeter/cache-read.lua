-- Reads or writes keys of the cache one after the other, for wrk:
--
--   LUA_PATH='jmeter/?.lua' wrk -t1 -c50 -d10 -s jmeter/cache-read.lua http://127.0.0.1:8001 -- get /cache/ 50
--
-- Arguments: get|put, what comes before the key in the path, how many keys there are.
-- Prints: calls/s, p50 and p99 in ms, failures.
local calls = require("calls")
local verb, prefix, keys
local next_key = 0

function init(args)
  verb, prefix, keys = args[1], args[2], tonumber(args[3])
end

function request()
  next_key = next_key % keys + 1
  if verb == "put" then
    return calls.post(prefix, ('{"key":"measured-%d","value":"John Doe","request_id":"%s"}'):format(next_key, calls.id()))
  end
  return wrk.format("GET", prefix .. "measured-" .. next_key)
end

function done(summary, latency)
  calls.report(summary, latency)
end
