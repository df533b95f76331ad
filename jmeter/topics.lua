-- The load of topics.sh for wrk: POSTs one small message again and again.
-- Its last line has the calls per second, p50 and p99 in ms, and the number of failed calls.
local calls = require("calls")
local call

function init()
  local body = '{"message":{"order":42,"item":"book","count":2},"request_id":"' .. calls.ID .. '"}'
  call = calls.numbered(calls.post(wrk.path, body))
end

function request()
  return call()
end

function done(summary, latency)
  calls.report(summary, latency)
end
