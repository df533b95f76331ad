-- The stamp that follows the arguments of a script if the cluster can outvote a clock (ClockCheck in Java): the
-- earliest and the latest time in ms that this server's clock may show.
-- The fields describe the current call:
--   now, text, time  what store/clock returns throughout this call; now is false without a stamp
--   defers           see store/lifetimes
local stamp = {now = false, text = false, time = false, defers = false}
local parsed, earliest, latest -- most calls have the same stamp as the previous one

function stamp.read_time()
  local time = redis.call('TIME')
  local text = time[1] .. string.sub('00000' .. time[2], -6, -4)
  return tonumber(text), text, time
end

-- Aborts the script if the clock is wrong. Otherwise the script keeps the time that was checked, so a jump while it
-- runs has no effect.
function stamp.check(text)
  if text ~= parsed then
    local from, to = string.match(text or '0 0', '^(%S+) (%S+)$')
    parsed, earliest, latest, stamp.now, stamp.defers = text, tonumber(from), tonumber(to), false, text ~= nil
  end
  if text then
    stamp.now, stamp.text, stamp.time = stamp.read_time()
    if stamp.now < earliest or stamp.now > latest then
      error({err = 'WRONGCLOCK ' .. stamp.text})
    end
  end
end

return stamp
