-- The catalog of the pages of a partition; see the package selaras.queue.paging. No other file writes these keys:
--   PAGES       sorted set: the name of each page, scored by its first sequence. The ranges of pages do not overlap
--   PAGE_INDEX  hash: name -> the index of the page (pages/index)
--   PAGE_OUT    hash: name -> <size of the messages that are out>:<for each message 1 if it is out, else 0>. A message
--               is out while its text is only in the page. A page of which all are out has no entry
--   PAGES_THIN  sorted set like PAGES, of the pages of which less than a quarter is out
-- The fields paged and paged_bytes of COUNTS have the number and the size of all messages that are out, and
-- index_bytes the size of all indexes.
local index = require 'pages/index'
local integer = require 'store/integer'

local pages = {THIN = 1 / 4}

local function load(p, name)
  local page = index.open(name, redis.call('HGET', p.PAGE_INDEX, name))
  local out_bytes, out = string.match(redis.call('HGET', p.PAGE_OUT, name) or '', '^(%d+):(.*)$')
  page.out_bytes, page.out = tonumber(out_bytes or page.bytes), out
  return page
end

-- Returns the first sequence of the next page after a sequence, or math.huge.
function pages.next_first(p, seq)
  local found = redis.call('ZRANGEBYSCORE', p.PAGES, '(' .. integer(seq), '+inf', 'WITHSCORES', 'LIMIT', '0', '1')
  return tonumber(found[2]) or math.huge
end

-- Returns the page whose range has a sequence, or false. Since neighbours are asked for together, the call keeps the
-- last page or gap that it has found.
function pages.at(p, seq)
  if not p:has('PAGES') then
    return false
  end
  seq = tonumber(seq)
  local range = p.page_range
  if not range or seq < range.first or seq > range.last then
    local name = redis.call('ZREVRANGEBYSCORE', p.PAGES, integer(seq), '-inf', 'LIMIT', '0', '1')[1]
    range = name and load(p, name) or {last = 0}
    if seq > range.last then
      range = {first = range.last + 1, last = pages.next_first(p, seq) - 1}
    end
    p.page_range = range
  end
  return range.name and range or false
end

-- Returns the page with this name, or false.
function pages.named(p, name)
  local first = redis.call('ZSCORE', p.PAGES, name)
  return first and pages.at(p, first)
end

function pages.is_out(page, place)
  return not page.out or string.byte(page.out, place) == 49 -- the digit 1
end

-- Returns the sequences of the messages of a page that are out.
function pages.all_out(page)
  local seqs = {}
  for place = 1, page.count do
    seqs[#seqs + 1] = pages.is_out(page, place) and integer(index.sequence(page, place)) or nil
  end
  return seqs
end

-- Returns the page and the place of a message that is out, or nil.
function pages.find(p, seq)
  local page = pages.at(p, seq)
  local place = page and index.place(page, tonumber(seq))
  if place and pages.is_out(page, place) then
    return page, place
  end
  return nil
end

-- Returns those of the messages that are out, in their order and up to the one that reaches a size, as PageSlice in
-- Java reads them.
function pages.locate(p, seqs, bytes_max)
  local slices, by_name, bytes = {}, {}, 0
  for _, seq in ipairs(seqs) do
    local page, place = pages.find(p, seq)
    if page then
      local slice = by_name[page.name]
      if not slice then
        slice = {page.name}
        by_name[page.name], slices[#slices + 1] = slice, slice
      end
      slice[#slice + 1], bytes = type(seq) == 'number' and integer(seq) or seq, bytes + index.size(page, place)
      if bytes >= bytes_max then
        break
      end
    end
  end
  for i, slice in ipairs(slices) do
    slices[i] = table.concat(slice, ' ')
  end
  return table.concat(slices, ',')
end

local function remove(p, page)
  redis.call('ZREM', p.PAGES, page.name)
  redis.call('ZREM', p.PAGES_THIN, page.name)
  redis.call('HDEL', p.PAGE_INDEX, page.name)
  redis.call('HDEL', p.PAGE_OUT, page.name)
  redis.call('HINCRBY', p.COUNTS, 'index_bytes', integer(-#page.text))
  p.page_range, p.exists.PAGES = false, nil
  if not p:has('PAGES') then
    redis.call('HDEL', p.COUNTS, 'paged', 'paged_bytes', 'index_bytes', 'share')
  end
end

local function save(p, page)
  if page.out_bytes == page.bytes then
    redis.call('HDEL', p.PAGE_OUT, page.name)
  else
    redis.call('HSET', p.PAGE_OUT, page.name, integer(page.out_bytes) .. ':' .. page.out)
  end
  if page.out_bytes < page.bytes * pages.THIN then
    redis.call('ZADD', p.PAGES_THIN, integer(page.first), page.name)
  else
    redis.call('ZREM', p.PAGES_THIN, page.name)
  end
end

-- Records that messages have gone out, or are no longer out. A page of which none is out leaves the catalog.
-- places  each at most once, and none that has this state already
function pages.mark(p, page, places, is_out)
  if not places[1] then
    return
  end
  table.sort(places)
  local before, parts, done, bytes = page.out or string.rep('1', page.count), {}, 0, 0
  for _, place in ipairs(places) do
    if place > done + 1 then
      parts[#parts + 1] = string.sub(before, done + 1, place - 1)
    end
    parts[#parts + 1], done, bytes = is_out and '1' or '0', place, bytes + index.size(page, place)
  end
  local sign = is_out and 1 or -1
  page.out, page.out_bytes = table.concat(parts) .. string.sub(before, done + 1), page.out_bytes + sign * bytes
  redis.call('HINCRBY', p.COUNTS, 'paged', integer(sign * #places))
  redis.call('HINCRBY', p.COUNTS, 'paged_bytes', integer(sign * bytes))
  if page.out_bytes == 0 then
    remove(p, page)
  else
    save(p, page)
  end
end

-- Enters a page, of which no message is out yet. The call has to mark at least one.
-- page  see index.open
function pages.enter(p, page)
  redis.call('ZADD', p.PAGES, integer(page.first), page.name)
  redis.call('HSET', p.PAGE_INDEX, page.name, page.text)
  redis.call('HINCRBY', p.COUNTS, 'index_bytes', integer(#page.text))
  page.out, page.out_bytes = string.rep('0', page.count), 0
  p.page_range, p.exists.PAGES = page, true
end

function pages.remove_all(p)
  redis.call('UNLINK', p.PAGES, p.PAGE_INDEX, p.PAGE_OUT, p.PAGES_THIN)
  redis.call('HDEL', p.COUNTS, 'paged', 'paged_bytes', 'index_bytes', 'share')
  p.page_range, p.exists.PAGES = false, false
end

return pages
