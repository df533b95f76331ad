-- How much one script of consume.lua may do.
local DUE_AT_ONCE = 256 -- how many messages may move, expire, wait or become dead letters
local BYTES_AT_ONCE = 4000000 -- more would delay other calls, and a slow network would exceed its timeout
