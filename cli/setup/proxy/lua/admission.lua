-- Decides whether HAProxy rejects, holds or forwards a new application connection.
local clock = require('clock')
local facts = require('facts')
local log = require('log')
local steering = require('steering')

local MAX_CONNECTIONS = 4000
-- File descriptors reserved for health checks (including those of older processes), /ready, DNS and the epoch file.
local RESERVED_FILES = 100
local MAX_HANDSHAKES = 100
local SHORT_RETRY_MS, LONG_RETRY_MS = 50, 200

-- Each connection uses two file descriptors. Without a free one, a health check could not connect and would miss a
-- failover.
local connection_limit = MAX_CONNECTIONS
core.register_task(function()
  local files = core.get_info()['Ulimit-n']
  connection_limit = math.max(0, math.min(MAX_CONNECTIONS, (files - RESERVED_FILES) // 2))
  if connection_limit == MAX_CONNECTIONS then return end
  local text = 'accepts at most %d connections, because its open file limit is %d. Raise that limit, for example to 16384'
  log.state('files', text:format(connection_limit, files))
end)

-- `sess.rank` is the number of connections at the time this connection arrived.
core.register_action('refuse_excess', { 'tcp-req' }, function(txn)
  if txn:get_var('sess.rank') <= connection_limit then return act.CONTINUE end
  log.warning('excess', ('is rejecting new connections, because it already has %d'):format(connection_limit))
  txn.res:send('-ERR max number of clients reached in the proxy\r\n')
  txn:done()
end)

-- Otherwise, the cache would wait for a line ending while the client waits for a certificate.
core.register_action('refuse_tls', { 'tcp-req' }, function()
  log.warning('tls', 'is closing connections that start with TLS: use redis:// in the application, without TLS options')
  return act.DENY
end)

-- Thousands of concurrent TLS handshakes would starve the health checks, both in the proxy and in the cache. Each
-- connection therefore takes a ticket and returns it after its handshake. A failed connection never returns its ticket,
-- so tickets expire.
local tickets = { first = 1, last = 0, count = 0, taken_at = {} }

local function release_ticket(ticket)
  if tickets.taken_at[ticket] then tickets.taken_at[ticket], tickets.count = nil, tickets.count - 1 end
end

local function take_ticket(member)
  local now = clock()
  while tickets.first <= tickets.last do
    local taken_at = tickets.taken_at[tickets.first]
    if taken_at and tickets.member == member and now - taken_at < facts.SILENT_S then break end
    release_ticket(tickets.first)
    tickets.first = tickets.first + 1
  end
  if tickets.count >= MAX_HANDSHAKES or facts.is_hesitating(member, now) then return nil end
  tickets.member, tickets.last, tickets.count = member, tickets.last + 1, tickets.count + 1
  tickets.taken_at[tickets.last] = now
  return tickets.last
end

-- Held connections take turns to retry, because thousands of polling connections would also starve the health checks. A
-- connection that is woken early by its own data keeps its turn.
local last_turn_ms = 0
local function wait_for_turn(txn, at_least_ms)
  local now_ms, turn_ms = math.floor(clock() * 1000), txn:get_var('sess.turn_ms')
  if not turn_ms or turn_ms <= now_ms then
    -- Clients that give up leave unused turns behind, which must not delay the other clients indefinitely.
    last_turn_ms = math.min(math.max(last_turn_ms + 1, now_ms), now_ms + txn.f:fe_conn())
    turn_ms = last_turn_ms + at_least_ms
    txn:set_var('sess.turn_ms', turn_ms)
  end
  -- After core.msleep, a busy HAProxy 2.6 may never wake the connection.
  act.wake_time(turn_ms - now_ms)
  return act.YIELD
end

-- Holds a new connection until it has a route and a ticket.
core.register_action('await_route', { 'tcp-req' }, function(txn)
  local member = steering.open_member()
  if steering.is_dead_end() then return act.DENY end
  if not member then txn:set_var('sess.has_waited', 1) end
  -- HAProxy cannot hold a connection that has closed or has filled its buffer. Commands from a client that gave up
  -- waiting are never executed. However, a client may also send a single command and close immediately.
  if not txn.req:may_recv() then return txn:get_var('sess.has_waited') and act.DENY or act.CONTINUE end
  local ticket = member and take_ticket(member)
  if ticket then
    txn:set_var('sess.ticket', ticket)
    return act.CONTINUE
  end
  return wait_for_turn(txn, member and SHORT_RETRY_MS or LONG_RETRY_MS)
end)

core.register_action('note_handshake', { 'tcp-res' }, function(txn)
  release_ticket(txn:get_var('sess.ticket'))
  facts.note_handshake(steering.members[txn.sf:srv_name()], clock())
end)

return { has_room = function() return connection_limit > 0 end }
