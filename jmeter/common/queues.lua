-- Produce and consume as fast as the connections allow, for wrk:
--
--   LUA_PATH='jmeter/common/?.lua' wrk -t1 -c50 -d10 -s jmeter/common/queues.lua \
--     http://127.0.0.1:8001 -- selaras produce
--
-- First argument: selaras (with a request id in each call), sqs (Selaras by the protocol of Amazon SQS),
-- empty (a call that does nothing).
-- Second: produce, consume, produce10, consume10; a consume takes messages and acknowledges them with
-- a second call. The queue "bulk" has to have messages enough: an answer
-- without one is a failure. Prints: calls/s, p50 and p99 in ms, failures.
local calls = require("calls")
local PAYLOAD = ("x"):rep(100)
local MOST_UNDER_WAY = 64 -- calls without an answer yet when the time is over
local receipts = {}
empties = 0 -- global, for done()
local call, receipt_pattern, message_pattern
local threads = {}

local function repeated(count, text)
  local all = {}
  for i = 1, count do
    all[i] = text:gsub("#", i)
  end
  return table.concat(all, ",")
end

local function quoted(list)
  return '"' .. table.concat(list, '","') .. '"'
end

-- Each system: what it is sent for so many messages, or to acknowledge the receipts given.
local selaras = {
  produce = function(count)
    local message = '"message":"' .. PAYLOAD .. '"'
    local content = count == 1 and message or '"messages":[' .. repeated(count, "{" .. message .. "}") .. "]"
    return calls.post("/queue/produce/bulk", '{"request_id":"' .. calls.ID .. '",' .. content .. "}")
  end,
  consume = function(count)
    return wrk.format("GET", "/queue/consume/bulk?visibility_ms=3600000&max=" .. count .. "&request_id=" .. calls.ID)
  end,
  ack = function(list)
    local content = #list == 1 and '"receipt":' .. quoted(list) or '"receipts":[' .. quoted(list) .. "]"
    return calls.post("/queue/ack/bulk", '{"request_id":"' .. calls.id() .. '",' .. content .. "}")
  end,
  receipt = '"receipt":"([^"]+)"',
  message = '"message_id"',
}

local function sqs_call(action, members)
  local headers = {["Content-Type"] = "application/x-amz-json-1.0", ["X-Amz-Target"] = "AmazonSQS." .. action}
  return wrk.format("POST", "/", headers, '{"QueueUrl":"http://localhost/000000000000/bulk",' .. members .. "}")
end

local sqs = {
  produce = function(count)
    if count == 1 then
      return sqs_call("SendMessage", '"MessageBody":"' .. PAYLOAD .. '"')
    end
    local entries = repeated(count, '{"Id":"#","MessageBody":"' .. PAYLOAD .. '"}')
    return sqs_call("SendMessageBatch", '"Entries":[' .. entries .. "]")
  end,
  consume = function(count)
    return sqs_call("ReceiveMessage", '"VisibilityTimeout":3600,"MaxNumberOfMessages":' .. count)
  end,
  ack = function(list)
    if #list == 1 then
      return sqs_call("DeleteMessage", '"ReceiptHandle":' .. quoted(list))
    end
    local entries = {}
    for i, receipt in ipairs(list) do
      entries[i] = '{"Id":"' .. i .. '","ReceiptHandle":"' .. receipt .. '"}'
    end
    return sqs_call("DeleteMessageBatch", '"Entries":[' .. table.concat(entries, ",") .. "]")
  end,
  receipt = '"ReceiptHandle":"([^"]+)"',
  message = '"MessageId"',
}

local empty = {
  produce = function(count)
    return calls.post("/empty/queue", '{"message":"' .. PAYLOAD .. '"}')
  end,
  consume = function(count)
    return wrk.format("GET", "/empty/queue")
  end,
}

local systems = {selaras = selaras, sqs = sqs, empty = empty}

function setup(thread)
  threads[#threads + 1] = thread
end

function init(args)
  local system = systems[args[1]]
  local verb, count = args[2]:match("^(%a+)(%d*)$")
  count = tonumber(count) or 1
  receipt_pattern, message_pattern = system.receipt, system.message
  if verb == "produce" then
    call = calls.numbered(system.produce(count))
    response = nil
  else
    local consume = calls.numbered(system.consume(count))
    call = function()
      local list = table.remove(receipts, 1)
      if list == nil and system.ack then
        empties = empties + 1 -- taken back when a message comes
      end
      return list and system.ack(list) or consume()
    end
  end
end

function request()
  return call()
end

-- An answer to an acknowledgement has receipts too, but no message.
function response(status, headers, body)
  if receipt_pattern == nil or not body:find(message_pattern, 1, true) then
    return
  end
  local list = {}
  for receipt in body:gmatch(receipt_pattern) do
    list[#list + 1] = receipt
  end
  receipts[#receipts + 1] = list
  empties = empties - 1
end

function done(summary, latency)
  local without = 0
  for _, thread in ipairs(threads) do
    without = without + math.max(0, thread:get("empties") - MOST_UNDER_WAY)
  end
  calls.report(summary, latency, without)
end
