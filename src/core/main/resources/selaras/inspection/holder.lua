local turns = require 'queue/turns'

-- Returns the id of the program (queue/turns) or else of the caller (RecentConsumers in Java) in a token, or ''.
return function(token)
  return turns.program_of(token) or string.match(token, '^s?%x*(w%x%x%x%x%x%x%x%x)') or ''
end
