-- Finds the next page of which less than a quarter is out.
-- Returns nothing if there is none. Else its first sequence, and the messages that are out, as pages.locate returns
--         them. These are left out while the page is thin only because its texts were brought in: those may leave again
-- The argument:
--   after  the first sequence of the last page that the caller has seen
local index = require 'pages/index'
local integer = require 'store/integer'
local pages = require 'pages/pages'
local texts = require 'queue/texts'

local p = require('queue/partition').open_without_clock(args)

local first = redis.call('ZRANGEBYSCORE', p.PAGES_THIN, '(' .. args.after, '+inf', 'WITHSCORES', 'LIMIT', '0', '1')[2]
local page = first and pages.at(p, first)
if not page then
  return {}
end
local out, live_bytes = {}, page.out_bytes
for place = 1, page.count do
  local seq = integer(index.sequence(page, place))
  if pages.is_out(page, place) then
    out[#out + 1] = seq
  elseif texts.exists(p, seq) then
    live_bytes = live_bytes + index.size(page, place)
  end
  if live_bytes >= page.bytes * pages.THIN then
    return {page.first, ''}
  end
end
return {page.first, pages.locate(p, out, math.huge)}
