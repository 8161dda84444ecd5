-- Persists the highest epoch across restarts if PROXY_EPOCH_FILE is set. A problem with the file never stops the proxy.
--
-- The file has three lines: the format, the members' endpoints, and the epoch. Anything after them is ignored.
local epoch = require('epoch')
local log = require('log')
local settings = require('settings')

local epoch_file = {}

local FORMAT = 'gdf-proxy-epoch 1'
local RETRY_S = 5
local path, members = settings.epoch_file, settings.members
local saved
local retry_at = 0

-- Ignores an epoch that was saved for a different set of members.
function epoch_file.read()
  local file = path and io.open(path)
  if not file then return nil end
  local text = file:read(4096) or ''
  file:close()
  local format, endpoints, last = text:match('^(.-)\r?\n(.-)\r?\n([^\r\n]*)')
  local found = format == FORMAT and endpoints == members and epoch.parse(last) or nil
  if found then
    log.event(('loaded the epoch "%s" from %s'):format(found.text, path))
  elseif text ~= '' then
    log.event(('will overwrite %s, which does not contain an epoch for these members'):format(path))
  end
  return found
end

-- Writes once without truncating, which never leaves an empty file after a crash and does not need a writable folder.
local function write(text)
  local file, why = io.open(path, 'r+')
  if not file then file, why = io.open(path, 'w') end
  if not file then return false, why end
  local size = math.min(file:seek('end') or 0, 4096)
  file:seek('set')
  file:write(text, ('\n'):rep(size - #text))
  return file:close()
end

-- File operations block HAProxy, so this writes only when the epoch has changed.
function epoch_file.keep(highest, now)
  if not path or not highest or highest.text == saved or now < retry_at then return end
  local is_written, why = write(('%s\n%s\n%s\n'):format(FORMAT, members, highest.text))
  if is_written then
    if retry_at > 0 then log.event('can write PROXY_EPOCH_FILE again') end
    saved, retry_at = highest.text, 0
    log.state('file', nil)
  else
    retry_at = now + RETRY_S
    log.state('file', ('cannot write PROXY_EPOCH_FILE (%s): a restart would lose the epoch'):format(why))
  end
end

return epoch_file
