-- Applies the rules to HAProxy. Opens a route for new connections and closes connections that must not remain.
local clock = require('clock')
local epoch = require('epoch')
local epoch_file = require('epoch-file')
local facts = require('facts')
local log = require('log')
local rules = require('rules')
local sentences = require('sentences')
local settings = require('settings')

local steering = {
  -- The state that facts.lua describes, plus each member's HAProxy servers: `server`, `stale_server` and
  -- `check_server`.
  members = {},
  is_ready = false,
}
local members = steering.members

-- The state that the rules carry over between decisions.
local known = { epochs = {}, has_stale_reads = settings.has_stale_reads, epoch_file = settings.epoch_file }

local function get_server(route)
  local member = members[route.region]
  return route.stands_in_for and member.stale_server or member.server
end

-- A server receives new connections while its weight is 1. The weights also serve as the proxy's metrics.
local function set_enabled(server, is_on)
  local weight = is_on and 1 or 0
  if server:get_weight() ~= weight then server:set_weight(tostring(weight)) end
end

local function follow(now)
  local old, before = known.primary, known.highest
  known.epochs = rules.epochs(members, known.epochs, now)
  known.highest = epoch.highest(known.epochs)
  known.primary = rules.primary(members, { highest = known.highest, current = old, is_remembered = known.is_remembered })
  if before and epoch.higher(known.highest, before) ~= known.highest then
    local text = 'is discarding the stored epoch "%s", because the keys have gone back to "%s"'
    log.event(text:format(before.text, known.highest.text))
  elseif old and old ~= known.primary then
    log.event(('the primary moved from %s to %s (epoch %d)'):format(old, known.primary, known.highest.counter))
  end
end

local function open(server)
  -- HAProxy logs an alert if no server is open, even briefly, so open the new server before closing the old one.
  if server then set_enabled(server, true) end
  for _, member in pairs(members) do
    set_enabled(member.server, member.server == server)
    set_enabled(member.stale_server, member.stale_server == server)
    set_enabled(member.check_server, facts.is_healthy(member))
  end
end

local function steer(now)
  follow(now)
  local decision = rules.steer(members, known, now)
  if decision.why_end then
    log.event(sentences.ending(known.route.region, decision.why_end))
    get_server(known.route):shut_sess()
  end
  known.route, known.is_open = decision.route, decision.is_open
  open(known.is_open and get_server(known.route))
  known.has_served = known.has_served or known.is_open and not known.route.stands_in_for
  steering.is_ready = rules.is_ready(members, { has_served = known.has_served, was_ready = steering.is_ready }, now)
  log.state('connections', sentences.connections(members, known))
  log.state('doubt', sentences.doubt(members, known, now))
  -- Do not save an epoch that a new proxy is uncertain about, because a restart would then trust it.
  if known.primary then epoch_file.keep(known.highest, now) end
end

function steering.start()
  local remembered = epoch_file.read()
  if remembered then known.epochs[remembered.region] = remembered end
  known.highest, known.is_remembered = remembered, remembered ~= nil
  steer(clock())
end

-- The health check reuses its connection, so it does not detect that a cache has reached its connection limit.
local function note_connections(member, was_healthy)
  local stats = member.server:get_stats()
  if was_healthy and facts.is_healthy(member) and stats.econ > member.failed_connections then
    log.warning('failing', member.region .. ' is responding, but new connections to it fail: it may have reached its max number of clients')
  end
  member.connections, member.failed_connections = stats.scur, stats.econ
end

-- Acts on the result of a health check.
function steering.note_check(member, result)
  local now, was_healthy = clock(), facts.is_healthy(member)
  facts.note_check(member, result, now)
  note_connections(member, was_healthy)
  log.state(member.region, member.region .. ' ' .. result.detail)
  steer(now)
end

-- After a failover within a Region, the host name resolves to a different node.
function steering.note_address(member, address)
  local now = clock()
  facts.note_address(member, address, now)
  steer(now)
  -- The member's servers stay closed until the new address has been checked. Existing connections are not moved.
  local ip, port = (address or ''):match('^(.+):(%d+)$')
  if not ip then return end
  member.server:set_addr(ip, port)
  member.stale_server:set_addr(ip, port)
end

-- A process that can no longer get addresses gives up permanently.
function steering.abandon()
  known.is_abandoned = true
  steer(clock())
end

-- Returns the member that receives new connections, if any.
function steering.open_member() return known.is_open and members[known.route.region] or nil end

-- Whether a waiting connection can never proceed in this process. HAProxy 3 does not change server addresses after a
-- soft stop.
function steering.is_dead_end()
  return known.is_abandoned or known.is_open and get_server(known.route):get_addr() ~= known.route.address
end

return steering
