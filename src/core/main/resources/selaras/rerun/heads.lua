-- Returns for each of some ids reruns.head_of; or the name of the job's page after an at sign; or ''.
local p, out = require('queue/partition').open_without_clock(args), {}
for i, id in ipairs(args.ids) do
  local head = require('rerun/reruns').head_of(p, id)
  local archived = not head and require('archive/catalog').find_job(p, id)
  out[i] = head or archived and '@' .. archived.page.name or ''
end
return out
