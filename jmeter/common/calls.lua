-- What all loads for wrk have in common. They need this folder in LUA_PATH, which beside.sh sets.
local calls = {}

-- Request ids are numbered, as the manual tells busy callers to. wrk does not say on which connection it sends a
-- request, so the series take turns, and are so many that none has two open calls. Each run goes on with the series
-- of the run before it, with higher numbers.
local SERIES = 5000
local NUMBERS_IN_A_SECOND = 10000
local first, drawn = os.time() * NUMBERS_IN_A_SECOND, -1
local SAMPLE = "series~wrk-000000000000~" .. ("0"):rep(14)

-- Stands for the id in a request that calls.numbered completes; it is as long.
calls.ID = ("?"):rep(#SAMPLE)

function calls.id()
  drawn = drawn + 1
  return ("series~wrk-%012d~%.0f"):format(drawn % SERIES, first + math.floor(drawn / SERIES))
end

-- Returns a function that returns the request, with a new id in the place of calls.ID if it has that.
function calls.numbered(request)
  local from, to = request:find(calls.ID, 1, true)
  if from == nil then
    return function() return request end
  end
  local before, after = request:sub(1, from - 1), request:sub(to + 1)
  return function() return before .. calls.id() .. after end
end

-- Returns a POST of JSON. Over HTTPS it has the token of the protected cluster.
function calls.post(path, body)
  local token = wrk.scheme == "https" and os.getenv("PROTECTED_TOKEN")
  local headers = {["Content-Type"] = "application/json", Authorization = token and "Bearer " .. token or nil}
  return wrk.format("POST", path, headers, body)
end

-- Prints the last line of a run: calls/s, p50 and p99 in ms, failures.
function calls.report(summary, latency, more_failures)
  local errors = summary.errors
  io.write(string.format("%.0f %.2f %.2f %d\n",
    summary.requests / summary.duration * 1e6, latency:percentile(50) / 1e3, latency:percentile(99) / 1e3,
    errors.status + errors.connect + errors.read + errors.write + errors.timeout + (more_failures or 0)))
end

return calls
