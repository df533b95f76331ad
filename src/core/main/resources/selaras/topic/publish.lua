-- Appends messages to a topic. The keys, arguments and answers are described in queue/sending.lua.
-- Uses    topic/append, queue/sending
return send_all(open_topic, KEYS, ARGV)
