-- Reads a topic with all its subscriptions if is_all; else with the one of an id, or the current one of a queue.
-- Returns its definition or '', the numbers of its messages now and ever, that of its current subscriptions, and
--         its discards as JSON if is_all. Then
--         for each subscription a list: its definition, 1 if it has ended, its state, the number of messages that it
--         has not passed, the age of the oldest of these in ms if is_all, and the number of the last one it has passed
local log = require 'topic/log'

local p, ages = log.open(args), {}
local definition, depth = redis.call('HGET', p.COUNTS, 'definition') or '', redis.call('XLEN', p.LOG)
local discards = args.is_all and cjson.encode(require('queue/discards').read(p)) or ''
local out = {definition, depth, p.published, redis.call('HLEN', p.CURRENT), discards}
local only = args.id and log.position(p, args.id) or args.queue and log.current(p, args.queue)
for _, it in ipairs(args.is_all and log.all_positions(p) or {only or nil}) do
  local backlog = math.min((it.last or p.published) - it.number, depth)
  if args.is_all and backlog > 0 and not ages[it.seq] then
    local oldest = redis.call('XRANGE', p.LOG, it.seq .. '-1', '+', 'COUNT', 1)[1]
    ages[it.seq] = oldest and math.max(0, p.now - math.floor(string.match(oldest[1], '^%d+') / 1000))
  end
  local its = redis.call('HGET', p.SUBSCRIPTIONS, it.id) or ''
  out[#out + 1] = {its, it.last and 1 or 0, it.state, backlog, backlog > 0 and ages[it.seq] or 0, it.number}
end
return out
