-- Asks all nodes to acknowledge that they serve no value older than a change.
-- Returns the registered nodes, which may be serving copies.
local NODES = KEYS[1] -- the registered nodes; see announce.lua
local channel = ARGV[1] -- the channel for questions
local question = ARGV[2] -- partition|number|writer

local now = require('store/clock').now()
redis.call('PUBLISH', channel, question)
return redis.call('ZRANGEBYSCORE', NODES, now, '+inf')
