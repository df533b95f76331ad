-- The only part of the scripts that knows how a message is packed. PackedMessage is its counterpart in Java.
--   content  <bytes of the key>:<key><text>
--   extras   the terms (terms.lua), the trace context and the properties, if any, as text without a colon. The scripts
--            keep them in EXTRAS and read only the terms, so a member that no script needs is added in Java alone.
--   label    <random part of the id>, then a space and the extras if there are any. Java sends label and content.
--   packed   <random part of the id>:<ms when produced>:<content>. This is the value in BODY.
--   shown    <sequence>:<deliveries>:<token>:<ms of the first delivery>, then a space and the extras if there are any,
--            then :<packed>. Every script returns messages in this form. Its first three fields are its head.

local function pack_content(key, text)
  return #key .. ':' .. key .. text
end

-- Returns the random part of the id, and the extras or nil.
local function unpack_label(label)
  local space = string.find(label, ' ', 1, true)
  if space then
    return string.sub(label, 1, space - 1), string.sub(label, space + 1)
  end
  return label, nil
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

local function head_of(shown)
  return string.match(shown, '^[^:]*:[^:]*:[^:]*:')
end

-- Returns the sequence, the deliveries and the token of a shown message or its head; then the extras or '', and the
-- position of the packed message.
local function unpack_shown(shown)
  return string.match(shown, '^([^:]*):([^:]*):([^:]*):[^: ]* ?([^:]*):?()')
end
