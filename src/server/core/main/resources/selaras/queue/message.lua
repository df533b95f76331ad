-- The only module that knows how a message is packed. PackedMessage is its counterpart in Java.
--   id       <sequence>-<random part>
--   content  <bytes of the key>:<key><text>. The text is JSON, or the byte 255 and then the bytes of a Base64 string
--   packed   <random part of the id>:<ms when produced>:<content>
--   letter   <reason>:<ms when it became a dead letter>:<deliveries>:<ms of the first delivery>:<ms of the latest
--            delivery>:<packed, or nothing if that is in a page>
--   extras   the options, #<id>; if it is a job, the trace context and the properties, if any, as text without a
--            colon. A member that no script needs is added in Java alone
--   options  !<priority>,<ms when it expires, or nothing>! and then =<name>; if it has a name. A message with the
--            default priority, no time to live and no name has none. Java sends a time to live as +<ms>, so that only
--            the clock of Redis is used
--   shown    <sequence>:<deliveries>:<token>:<ms of the first delivery>, then a space and the extras if there are any,
--            then :<packed>. All scripts but queue/consume return messages in this form
local message = {
  HEAD_BYTES = 33, -- those before the text of a packed message without a key
  OVERHEAD = 100, -- about what Redis needs for a message besides its texts; a part of each size
  LEVEL = 2^42 -- the difference between the offsets of two priorities; greater than any sequence
}

-- Returns the sequence and the random part, or nil if this is not the id of a message.
function message.unpack_id(id)
  return string.match(id, '^(%d+)%-(%w+)$')
end

function message.sequence_in(id)
  return string.match(id, '^%d+')
end

function message.content(key, text)
  return #key .. ':' .. key .. text
end

function message.pack(random, produced, content)
  return random .. ':' .. produced .. ':' .. content
end

-- Returns the random part of the id, the ms when produced, the key, and the position of the text, which is not copied.
function message.unpack(packed)
  local random, produced, length, key_at = string.match(packed, '^([^:]+):([^:]+):([^:]+):()')
  if length == '0' then
    return random, produced, '', key_at
  end
  local text_at = key_at + length
  return random, produced, string.sub(packed, key_at, text_at - 1), text_at
end

-- Returns the random part of the id, and the content.
function message.split(packed)
  return string.match(packed, '^([^:]+):[^:]+:(.*)$')
end

function message.pack_letter(reason, at, meta, packed)
  return table.concat({reason, at, meta.deliveries, meta.first, meta.last, packed or ''}, ':')
end

-- Returns the five fields of its head, and the position of the packed message.
function message.unpack_letter(letter)
  return string.match(letter, '^([%w_]+):(%d+):(%d+):(%d+):(%d+):()')
end

-- Returns the key, or '' if the message has none or its text is lost.
function message.key(packed)
  return packed and select(3, message.unpack(packed)) or ''
end

-- Returns the ms when a message was produced, or false if its text is lost.
function message.produced(packed)
  return packed and tonumber(string.match(packed, ':(%d+)'))
end

function message.size(packed_bytes, extras)
  return message.OVERHEAD + packed_bytes + (extras and #extras or 0)
end

-- Returns the size of the text and the extras, by which lists of messages are limited.
function message.payload_bytes(packed, extras)
  return #packed - select(4, message.unpack(packed)) + 1 + (extras and #extras or 0)
end

function message.show(seq, deliveries, first, extras, packed)
  return seq .. ':' .. deliveries .. '::' .. first .. (extras and ' ' .. extras .. ':' or ':') .. packed
end

function message.has_options(extras)
  return extras and string.byte(extras) == 33 -- the exclamation mark
end

-- Returns the offset of the priority, which is 0 for the default and negative for a higher one, and the ms when the
-- message expires. Both are nil if it has no options.
function message.options(extras)
  local priority, expires = string.match(extras or '', '^!(%d),(%d*)!')
  return priority and (4 - priority) * message.LEVEL, tonumber(expires or '')
end

function message.name(extras)
  return string.match(extras, '^!%d,[+%d]*!=([^;]+);')
end

-- Returns the id of the job that a message is, or nil; and where that part of the extras begins and ends.
local function job_in(extras)
  local at = message.has_options(extras) and select(2, string.find(extras, '^!%d,[+%d]*!')) + 1 or 1
  at = string.match(extras, '^=[^;]+;()', at) or at
  local _, last, id = string.find(extras, '^#([^;]+);', at)
  return id, at, last
end

function message.job_id(extras)
  return (job_in(extras))
end

-- Returns the extras of a job with another id.
function message.with_job(extras, id)
  local _, first, last = job_in(extras)
  return string.sub(extras, 1, first) .. id .. string.sub(extras, last)
end

function message.property(name, kind, value)
  return '\n' .. name .. ';' .. kind .. ';;' .. value
end

function message.has_property(extras, name)
  return string.find(extras, '\n' .. name .. ';', 1, true)
end

-- Iterates over the values of the string properties with a name.
function message.values_of(extras, name)
  return string.gmatch(extras, message.property(name, 'string', '([^\n]+)'))
end

function message.is_in_group(extras)
  return extras and string.find(extras, 'JMSXGroupID', 1, true)
end

-- Returns extras in which a time to live has become the time when the message expires.
function message.with_expiry(extras, start)
  local head, ttl, rest = string.match(extras, '^(!%d,)%+(%d+)()')
  return head and string.format('%s%.0f', head, start + ttl) .. string.sub(extras, rest) or extras
end

function message.without_name(extras)
  return (string.gsub(extras, '^(!%d,%d*!)=[^;]+;', '%1'))
end

-- Returns the digest by which a search names the extras that it has seen. A message may lose its name meanwhile.
function message.digest(extras)
  return redis.sha1hex(message.has_options(extras) and message.without_name(extras) or extras or '')
end

function message.without_expiry(extras)
  return (string.gsub(extras, '^(!%d,)%d+!', '%1!'))
end

-- Returns what a delivery costs in bytes, given the values of texts.get.
function message.delivery_size(packed, extras, paged_bytes)
  return paged_bytes > 0 and paged_bytes or message.payload_bytes(packed, extras)
end

return message
