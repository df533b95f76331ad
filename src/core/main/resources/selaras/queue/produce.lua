-- Appends messages to a partition of a queue. The keys, arguments and answers are described in sending.lua.
-- Uses    queue/sending, queue/append
return send_all(open_partition, KEYS, ARGV)
