-- Queries one member for the key and its role over a persistent connection.
local clock = require('clock')
local epoch = require('epoch')
local facts = require('facts')
local settings = require('settings')

local health_check = {}

local KEY = 'failover:primary'
-- Lua's socket hangs, despite its timeout, if a reply fills HAProxy's buffer.
local MAX_REPLY_BYTES = 8192
local MAX_CHECK_S = 4
-- Longer than any valid epoch.
local KEY_BYTES = 64
local FULL = { state = 'failing', detail = 'is rejecting new connections: max number of clients reached' }
-- With TLS, a server at its connection limit closes the connection before it can send the error.
local CLOSING = {
  state = 'closing',
  detail = 'closes new connections without a response: it may have reached its max number of clients, or access.tls may be wrong',
}
local UNCHECKED = { state = 'silent', detail = 'cannot be checked, because this process has stopped listening' }

local user, password = settings.user, settings.password

local function encode_command(words)
  local text = '*' .. #words .. '\r\n'
  for _, word in ipairs(words) do
    text = text .. '$' .. #word .. '\r\n' .. word .. '\r\n'
  end
  return text
end

-- In HAProxy 3, receive('*l') may hang if a line arrives in two parts.
local function receive_line(socket)
  local line = ''
  while line:sub(-2) ~= '\r\n' do
    assert(#line < MAX_REPLY_BYTES)
    line = line .. assert(socket:receive(1))
  end
  return line:sub(1, -3)
end

-- Returns the reply, or nil and the server's error code. Raises an error if there is no reply.
local function call(socket, words)
  socket:send(encode_command(words))
  local kind, rest = receive_line(socket):match('^([-+$])(.+)')
  if assert(kind) == '+' then return rest end
  -- The server sends this error unprompted and then closes the connection.
  if kind == '-' and rest:find('^ERR max number of clients') then error(FULL) end
  if kind == '-' then return nil, rest:match('^%u*') end
  if rest == '-1' then return nil end
  local size = tonumber(rest)
  if size > MAX_REPLY_BYTES then return nil, 'TOOLONG' end
  local bytes = assert(socket:receive(size + 2))
  assert(#bytes == size + 2)
  return bytes:sub(1, size)
end

-- The reply to AUTH is ignored. A cache without authentication rejects AUTH, and if the credentials are wrong, the next
-- command is rejected too.
local function connect(member)
  member.socket, member.failure = core.tcp(), nil
  member.socket:settimeout(facts.SILENT_S)
  if not member.socket:connect(settings.sockets .. member.region) and core.get_info().Stopping == 1 then error(UNCHECKED) end
  if password then call(member.socket, user and { 'AUTH', user, password } or { 'AUTH', password }) end
end

local function classify_error(code)
  if code == 'NOAUTH' and password then
    return 'refused', "rejects the proxy's credentials: wrong password or user. Check CACHE_PASSWORD and CACHE_USER"
  end
  if code == 'NOAUTH' then return 'refused', 'requires authentication: set CACHE_PASSWORD' end
  if code == 'NOPERM' then return 'refused', "rejects a command: the proxy's user needs ~" .. KEY .. ' +get +info' end
  return 'failing', 'responds with the error ' .. code
end

-- Reads only part of a long value, so that the server does not copy all of it on every check. GETRANGE is not tried
-- first, because the user may lack that permission and ElastiCache counts every rejected command.
local function read_key(member)
  if member.has_long_key then
    local value = call(member.socket, { 'GETRANGE', KEY, '0', tostring(KEY_BYTES - 1) })
    if value and #value == KEY_BYTES then return nil end
  end
  local value, code = call(member.socket, { 'GET', KEY })
  member.has_long_key = code == 'TOOLONG'
  return value, code
end

local function describe_member(role, found, replication)
  local key = found and 'its key points to ' .. found.region or 'has no valid key ' .. KEY
  local link = replication:find('master_link_status:down', 1, true) and '. Its link to the primary is down' or ''
  return ('is a %s, and %s%s'):format(role, key, link)
end

local function ask(member)
  if not member.socket then connect(member) end
  local replication, role_error = call(member.socket, { 'INFO', 'replication' })
  local value, key_error = read_key(member)
  local result = { epoch = epoch.parse(value) }
  -- Reread the role, because a promotion and its key update may both have happened after the role was read.
  if result.epoch and member.epoch and result.epoch.text ~= member.epoch.text then
    replication, role_error = call(member.socket, { 'INFO', 'replication' })
  end
  result.role = replication and (replication:match('role:(%l+)') == 'master' and 'master' or 'replica')
  local is_garbled = key_error == 'WRONGTYPE' or key_error == 'TOOLONG'
  local code = not is_garbled and key_error or role_error
  if code then
    result.state, result.detail = classify_error(code)
  else
    result.state, result.detail = 'healthy', describe_member(result.role, result.epoch, replication)
  end
  -- Only a new connection authenticates again or discards an unread reply.
  if code == 'NOAUTH' or key_error == 'TOOLONG' then health_check.close(member) end
  return result
end

-- HAProxy's errors do not distinguish a host that closes the connection from an unreachable one. A plain TCP connection
-- does.
local function accepts_connections(address)
  local socket, ip, port = core.tcp(), address:match('^(.+):(%d+)$')
  socket:settimeout(facts.SILENT_S / 2)
  local is_called, is_connected = pcall(socket.connect, socket, ip, tonumber(port))
  socket:close()
  return is_called and is_connected
end

local function failure(member, was_quick)
  local address = member.address
  if member.failure then return member.failure end
  if not address then return { state = 'silent', detail = 'has no address: DNS does not resolve ' .. member.host } end
  if was_quick and accepts_connections(address) then return CLOSING end
  return { state = 'silent', detail = 'is not responding at ' .. address }
end

-- Returns the member's `state`, `role` and `epoch`, `took_s`, and a human-readable `detail`. Never raises an error.
function health_check.run(member)
  local was_connected, started_at = member.socket ~= nil, clock()
  member.asked_at = started_at
  local has_responded, result = pcall(ask, member)
  member.asked_at = nil
  if not has_responded then
    health_check.close(member)
    local was_quick = clock() - started_at < facts.SILENT_S / 2
    -- A closed persistent connection does not indicate a problem with the member, so retry on a new one.
    if was_connected and was_quick then return health_check.run(member) end
    if type(result) ~= 'table' then result = failure(member, was_quick) end
  end
  result.took_s = clock() - started_at
  return result
end

-- A hung check would hide a failover, so another task enforces the deadline by failing the check.
function health_check.end_if_overdue(member)
  if member.asked_at and clock() - member.asked_at > MAX_CHECK_S then health_check.close(member) end
end

function health_check.close(member)
  if member.socket then member.socket:close() end
  member.socket = nil
end

local function untrusted(why) return { state = 'untrusted', detail = 'fails the TLS handshake: ' .. why } end

-- Lua's socket reports only that it was closed, so haproxy.cfg passes in the HAProxy and OpenSSL errors.
function health_check.note_end(member, haproxy_error, openssl_error)
  if haproxy_error:find('certificate different') then
    member.failure = untrusted('its certificate is not for ' .. member.host)
  elseif openssl_error:find('certificate verify failed') then
    member.failure = untrusted('its certificate has expired, or comes from an authority that the proxy does not trust')
  end
end

return health_check
