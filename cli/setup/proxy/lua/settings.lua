-- The settings from environment variables. An empty variable is treated as unset.

-- A secret that was created from a file often ends with a line break.
local function text(name)
  local value = (os.getenv(name) or ''):gsub('[\r\n]+$', '')
  return value ~= '' and value or nil
end

return {
  datastore = text('PROXY_DATASTORE'),
  members = text('PROXY_MEMBERS'),
  sockets = text('PROXY_SOCKETS'),
  user = text('CACHE_USER'),
  password = text('CACHE_PASSWORD'),
  epoch_file = text('PROXY_EPOCH_FILE'),
  -- haproxy.cfg has already rejected any value other than true or false.
  has_stale_reads = text('PROXY_STALE_READS') == 'true',
}
