-- Appends messages to a partition of a queue. The keys, arguments and answers are described in queue/sending.
local send_all = require 'queue/sending'

return send_all(require 'queue/append', KEYS, ARGV)
