-- Explains why a join has not succeeded. The text becomes the error of the join and of a last step that is not sent.
-- Later joins pass it on unchanged, so the end of a chain names the step that failed first.
local parts = require 'join/parts'

local UNESCAPED = {['%25'] = '%', ['%3A'] = ':', ['%3B'] = ';', ['%0A'] = '\n'}

local function unescape(name)
  return (string.gsub(name, '%%%x%x', UNESCAPED))
end

local function describe_part(name)
  local queue, _, id = parts.unpack_name(name)
  return 'the part ' .. unescape(id) .. ' of the queue ' .. unescape(queue)
end

local function explain_failed_part(p, join)
  local name, state, reason, its_error = parts.first_failed(p, join)
  if its_error ~= '' and (reason == 'join_failed' or reason == 'part_failed') then
    return its_error
  elseif reason == 'duplicate' then -- in place of an error, it has the id of the job that it has joined
    its_error = unescape(its_error)
  end
  return describe_part(name) .. ' did not succeed (' .. state .. ', ' .. reason .. ')'
    .. (its_error ~= '' and ': ' .. its_error or '')
end

-- Returns the error of a join with a verdict, or nil if its reason says it all; and the error of its last step.
return function(p, join)
  local text = join.reason == 'part_failed' and explain_failed_part(p, join)
    or join.reason == 'deadline' and describe_part(join.culprit) .. ' was still open at the deadline' or nil
  return text, text or join.reason
    and 'the join ' .. unescape(join.id) .. ' did not succeed (' .. join.verdict .. ', ' .. join.reason .. ')'
end
