-- Returns the table of named arguments (NamedArguments in Java), which the caller must not change. Most calls have the
-- same text as an earlier one, so the table is kept until the next garbage collection.
local decoded = setmetatable({}, {__mode = 'v'})

return function(text)
  local arguments = decoded[text] or cjson.decode(text)
  decoded[text] = arguments
  return arguments
end
