-- Appends messages to a topic. The keys, arguments and answers are described in queue/sending.
local send_all = require 'queue/sending'

return send_all(require 'topic/append', KEYS, ARGV)
