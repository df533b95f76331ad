-- Returns the number of messages whose texts are only in the page with the name page.
local pages = require 'pages/pages'

local page = pages.named(require('queue/partition').open_without_clock(args), args.page)
return page and #pages.all_out(page) or 0
