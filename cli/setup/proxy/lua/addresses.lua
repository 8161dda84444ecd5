-- Finds each member's address.
--
-- After a reload or a soft stop, the old process keeps its connections, but HAProxy no longer resolves names for it.
-- The old process therefore gets the addresses from its successor.
local clock = require('clock')
local facts = require('facts')
local settings = require('settings')

local addresses = {}

-- The default time that ECS and Kubernetes give a container to stop.
local MAX_ISOLATION_S = 30
local SOCKET = settings.sockets .. 'addresses'

local received = {}
local isolated_since

-- Returns the address and port, or nil until DNS has resolved the name. Until then, HAProxy reports 0.0.0.0 or no
-- address.
function addresses.of(member) return received[member.region] or member.check_server:get_addr():match('^[^0].*:%d+$') end

-- Formats the response to an older process, with one word for each member that has an address.
function addresses.listed(members)
  local words = {}
  for region, member in pairs(members) do
    if member.address then words[#words + 1] = region .. '=' .. member.address end
  end
  return table.concat(words, ' ') .. '\n'
end

local function read_line(socket)
  socket:settimeout(facts.SILENT_S)
  assert(socket:connect(SOCKET))
  local line = ''
  while line:sub(-1) ~= '\n' do
    line = line .. assert(socket:receive(1))
  end
  return line
end

-- Fetches the addresses from the latest process, if there is one.
function addresses.ask_successor()
  local socket = core.tcp()
  local has_responded, line = pcall(read_line, socket)
  socket:close()
  isolated_since = not has_responded and (isolated_since or clock()) or nil
  for region, address in (has_responded and line or ''):gmatch('(%S+)=(%S+)') do
    received[region] = address
  end
end

-- Whether this process has not received addresses for too long. In that case, it cannot reopen a health check either.
function addresses.are_outdated() return isolated_since ~= nil and clock() - isolated_since > MAX_ISOLATION_S end

return addresses
