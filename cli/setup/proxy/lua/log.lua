-- Logs each change once, and remembers the latest message for each topic.
local clock = require('clock')
local settings = require('settings')

local log = {}

local WARNING_S = 60
local latest = {}
local expires_at = {}

local function forget_expired()
  for topic, time in pairs(expires_at) do
    if clock() > time then latest[topic], expires_at[topic] = nil, nil end
  end
end

-- core.log is not used, because its format and destination differ between HAProxy versions.
function log.event(message)
  io.stderr:write(('%s %s: %s\n'):format(os.date('!%Y-%m-%dT%H:%M:%SZ'), settings.datastore, message))
end

-- A nil message clears the topic.
function log.state(topic, message)
  if message and message ~= latest[topic] then log.event(message) end
  latest[topic] = message
end

-- For problems that every new connection can trigger again. The message stays for a minute, so a client cannot flood
-- the log.
function log.warning(topic, message)
  forget_expired()
  expires_at[topic] = expires_at[topic] or clock() + WARNING_S
  log.state(topic, message)
end

-- Returns the current state with one line per topic, starting with the line about connections.
function log.summary()
  forget_expired()
  local lines = {}
  for topic, message in pairs(latest) do
    if topic ~= 'connections' then lines[#lines + 1] = message .. '\n' end
  end
  table.sort(lines)
  return (latest.connections or 'connections are waiting: the proxy is starting') .. '\n' .. table.concat(lines)
end

return log
