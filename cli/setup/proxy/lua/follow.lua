-- Makes HAProxy follow the key that identifies the primary. Lua only controls routing and never sees application data.
local addresses = require('addresses')
local admission = require('admission')
local facts = require('facts')
local health_check = require('health-check')
local log = require('log')
local settings = require('settings')
local steering = require('steering')

local CHECK_MS = 250
-- After an authentication or certificate failure, every check costs the cache a new TLS handshake.
local REFUSED_MS = 1000
local POLL_MS = 100

-- After a reload or a soft stop, the old process keeps routing its connections until the last one has closed.
local is_finished = false

local function drain_on_stop()
  while core.get_info().Stopping ~= 1 do
    core.msleep(CHECK_MS)
  end
  while core.frontends.application:get_stats().scur > 0 do
    addresses.ask_successor()
    if addresses.are_outdated() then steering.abandon() end
    core.msleep(CHECK_MS)
  end
  is_finished = true
end

local function note_address(member)
  local address = addresses.of(member)
  if address == member.address then return end
  steering.note_address(member, address)
  health_check.close(member)
end

local function supervise(member)
  while true do
    note_address(member)
    health_check.end_if_overdue(member)
    core.msleep(POLL_MS)
  end
end

local function watch_health(member)
  -- At startup, the DNS response may still be pending.
  for _ = 1, facts.SILENT_S * 1000, POLL_MS do
    if not member.address then core.msleep(POLL_MS) end
  end
  while not is_finished do
    local moved_at = member.moved_at
    local result = health_check.run(member)
    note_address(member)
    -- If the address changed during the check, the result could be from either node.
    if member.moved_at == moved_at then
      steering.note_check(member, result)
      core.msleep((member.socket or member.state == 'silent') and CHECK_MS or REFUSED_MS)
    end
  end
  -- Any open connection would keep the process alive, including one from the checks of an even older process.
  health_check.close(member)
  member.check_server:shut_sess()
end

core.register_task(function()
  for region, host in settings.members:gmatch('(%S+)=(%S+):%d+') do
    steering.members[region] = {
      region = region,
      host = host,
      server = core.backends.primary.servers[region],
      stale_server = core.backends['stale-reads'].servers[region],
      check_server = core.backends['check-' .. region].servers[region],
    }
  end
  steering.start()
  for _, member in pairs(steering.members) do
    core.register_task(function() supervise(member) end)
    core.register_task(function() watch_health(member) end)
  end
  drain_on_stop()
end)

core.register_fetches('note_end_of_check', function(txn, region)
  health_check.note_end(steering.members[region], txn.sf:bc_err_str(), txn.sf:ssl_bc_err_str())
end)

core.register_service('addresses', 'tcp', function(applet) applet:send(addresses.listed(steering.members)) end)

core.register_service('ready', 'http', function(applet)
  local body = log.summary()
  applet:set_status(steering.is_ready and admission.has_room() and 200 or 503)
  applet:add_header('content-type', 'text/plain')
  applet:add_header('content-length', #body)
  applet:start_response()
  applet:send(body)
end)
