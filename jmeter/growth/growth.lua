-- Many locks, waiters and queues, for wrk; growth.sh runs it. The arguments say what is done:
--
--   lock FROM COUNT, unlock FROM COUNT    each of these resources once, for an hour at most
--   produce FROM COUNT                    a message into each of these queues
--   wait LINE                             each connection stands in this line once
--   pass COUNT                            a message into a queue and one out of it, of so many queues
--
-- Prints: calls/s, p50 and p99 in ms, failures; the first three verbs end wrk when all is done, and print nothing.
local JSON = {["Content-Type"] = "application/json"}
local sent = -2 -- the number of the last request; wrk makes one at its start that it does not send, which is -1
local answered, failed = 0, 0
local count
local call

local function lock(resource, holder, more)
  local body = '{"resource_id":"%s","holder_id":"%s","ttl_ms":3600000%s}'
  return wrk.format("POST", "/lock", JSON, body:format(resource, holder, more))
end

local function unlock(resource)
  return wrk.format("POST", "/unlock", JSON, '{"resource_id":"' .. resource .. '","holder_id":"growth"}')
end

local function produce(queue)
  return wrk.format("POST", "/queue/produce/" .. queue, JSON, '{"message":"' .. ("x"):rep(100) .. '"}')
end

local function each(make, from, most)
  count = tonumber(most)
  return function()
    return make("growth-" .. tonumber(from) + sent)
  end
end

local verbs = {
  lock = function(from, most)
    return each(function(name) return lock(name, "growth", "") end, from, most)
  end,
  unlock = function(from, most)
    return each(unlock, from, most)
  end,
  produce = function(from, most)
    return each(produce, from, most)
  end,
  wait = function(line)
    return function() return lock(line, "waiter-" .. sent, ',"wait_ms":600000') end
  end,
  pass = function(queues)
    return function()
      local queue = "growth-" .. math.floor(sent / 2) % tonumber(queues)
      return sent % 2 == 0 and produce(queue) or wrk.format("GET", "/queue/consume/" .. queue .. "?ack=auto")
    end
  end,
}

function init(args)
  call = verbs[args[1]](args[2], args[3])
end

function request()
  sent = sent + 1
  if count and sent >= count then -- until all are answered
    return wrk.format("GET", "/health/live")
  end
  return call()
end

function response(status, headers, body)
  if count == nil or body:find('"checks"', 1, true) then -- the answer of /health/live
    return
  end
  answered = answered + 1
  if status ~= 200 and failed == 0 then
    io.stderr:write(("the first failure: %d %s\n"):format(status, body))
  end
  failed = failed + (status == 200 and 0 or 1)
  if answered == count then
    os.exit(failed == 0 and 0 or 1)
  end
end

function done(summary, latency)
  local errors = summary.errors
  io.write(string.format("%.0f %.2f %.2f %d\n",
    summary.requests / summary.duration * 1e6, latency:percentile(50) / 1e3,
    latency:percentile(99) / 1e3, errors.status + errors.connect + errors.read + errors.write))
end
