-- The field stopped of COUNTS is the time in ms until which a partition delivers nothing.
local PAUSED = 2^50 -- its value until somebody resumes the queue
