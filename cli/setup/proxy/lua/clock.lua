-- HAProxy's time, in seconds.
return function()
  local time = core.now()
  return time.sec + time.usec / 1e6
end
