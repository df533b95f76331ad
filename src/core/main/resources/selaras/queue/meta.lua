-- The only part of the scripts that knows how a value in META is packed:
-- <deliveries>:<token>:<ms of the first delivery>:<ms of the latest delivery>:<key>
-- The token is that of the latest receipt while this is valid, and else empty.

local function pack_meta(deliveries, token, first, last, key)
  return deliveries .. ':' .. token .. ':' .. first .. ':' .. last .. ':' .. key
end

local function unpack_meta(meta)
  return string.match(meta, '^(%d+):(%w*):(%d+):(%d+):(.*)$')
end

-- Returns the key, which may be empty, if the receipt is that of the latest delivery and still valid; else false.
-- The receipt is <delivery>:<token>:
local function key_if_latest(meta, receipt)
  return string.sub(meta, 1, #receipt) == receipt and string.match(meta, '^[^:]+:[^:]+:(.*)$', #receipt + 1)
end

-- Iterates over receipts. Those that follow each other and differ only in their sequences are written as one run,
-- <delivery>:<token>:<sequence> <sequence>...; and it returns <delivery>:<token>:, the token and the sequences.
local function runs(receipts)
  return string.gmatch(receipts, '(%d+:(%w+):)([%d ]+);')
end

local function is_first_delivery(receipt)
  return string.sub(receipt, 1, 2) == '1:'
end
