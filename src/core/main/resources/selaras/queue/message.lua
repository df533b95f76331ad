-- The only part of the scripts that knows how a message is packed. PackedMessage is its counterpart in Java.
--   content  <bytes of the key>:<key><text>. The text is JSON, or the byte 255 and then the bytes of a Base64 string
--   extras   the terms (terms.lua), the trace context and the properties, if any, as text without a colon. The scripts
--            keep them in EXTRAS and read only the terms, so a member that no script needs is added in Java alone.
--   packed   <random part of the id>:<ms when produced>:<content>. This is the value in BODY.
--   shown    <sequence>:<deliveries>:<token>:<ms of the first delivery>, then a space and the extras if there are any,
--            then :<packed>. All scripts but consume.lua return messages in this form.

local PACKED_HEAD_BYTES = 33 -- those before the text of a message without a key
local GROUP_PROPERTY = 'JMSXGroupID'

local function pack_content(key, text)
  return #key .. ':' .. key .. text
end

local function pack_message(random, produced, content)
  return random .. ':' .. produced .. ':' .. content
end

-- Returns the random part of the id, the ms when produced, the key, and the position of the text, which is not copied.
-- The packed message may begin at a later position of the given text.
local function unpack_message(packed, position)
  local random, produced, length, key_at = string.match(packed, '^([^:]+):([^:]+):([^:]+):()', position)
  if length == '0' then
    return random, produced, '', key_at
  end
  local text_at = key_at + length
  return random, produced, string.sub(packed, key_at, text_at - 1), text_at
end

local function show_message(seq, deliveries, token, first, extras, packed)
  return seq .. ':' .. deliveries .. ':' .. token .. ':' .. first .. (extras and ' ' .. extras .. ':' or ':') .. packed
end
