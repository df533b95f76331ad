-- Reads the index of a page: all that scripts need to know of its messages without their texts. PageIndex in Java
-- writes it. It never changes, and has these parts:
--   head   <messages> <first sequence> <last sequence> <sum of the sizes> <least size> <earliest ms when produced>, a
--          space, and five digits: the widths of the four columns, and 1 if a message has extras besides its options
--   rows   of each message, in the order of their sequences: how many sequences before it the page skips; its size and
--          its time, above the least ones; and where its note ends. The numbers are big-endian. A column has only as
--          many bytes as its largest number needs, so that a plain message takes about three
--   notes  of each message: its options without a name (queue/message); and a colon and its key, if it has one
-- A message is known by its place in the page, from 1.
local index = {}

local HEAD = '^(%d+) (%d+) (%d+) (%d+) (%d+) (%d+) (%d)(%d)(%d)(%d)(%d)()'
local GAP, SIZE, TIME, NOTE = 1, 2, 3, 4

-- Returns a page, with the fields name, count, first, last, bytes and has_extras.
function index.open(name, text)
  local count, first, last, bytes, least_size, earliest, gap, size, time, note, has_extras, rows_at =
    string.match(text, HEAD)
  return {
    name = name, count = tonumber(count), first = tonumber(first), last = tonumber(last), bytes = tonumber(bytes),
    has_extras = has_extras == '1', least_size = tonumber(least_size), earliest = tonumber(earliest),
    text = text, rows_at = rows_at, columns_at = {0, gap + 0, gap + size, gap + size + time, gap + size + time + note}
  }
end

local function number_at(page, place, column)
  local columns_at, number = page.columns_at, 0
  local row_at = page.rows_at + (place - 1) * columns_at[NOTE + 1]
  for at = row_at + columns_at[column], row_at + columns_at[column + 1] - 1 do
    number = number * 256 + string.byte(page.text, at)
  end
  return number
end

function index.sequence(page, place)
  return page.first + place - 1 + number_at(page, place, GAP)
end

-- Returns the place of a message, or nil if the page does not have it.
-- seq  a number
function index.place(page, seq)
  local low, high = math.max(1, page.count - (page.last - seq)), math.min(page.count, seq - page.first + 1)
  if low == high and page.last - page.first < page.count then -- most pages skip no sequence
    return low
  end
  while low <= high do
    local middle = math.floor((low + high) / 2)
    local found = index.sequence(page, middle)
    if found == seq then
      return middle
    elseif found < seq then
      low = middle + 1
    else
      high = middle - 1
    end
  end
  return nil
end

function index.size(page, place)
  return page.least_size + number_at(page, place, SIZE)
end

function index.produced(page, place)
  return page.earliest + number_at(page, place, TIME)
end

-- Returns the options and the key of a message, each perhaps ''.
function index.note(page, place)
  local notes_at = page.rows_at + page.count * page.columns_at[NOTE + 1]
  local from, to = place > 1 and number_at(page, place - 1, NOTE) or 0, number_at(page, place, NOTE)
  return string.match(string.sub(page.text, notes_at + from, notes_at + to - 1), '^([^:]*):?(.*)$')
end

return index
