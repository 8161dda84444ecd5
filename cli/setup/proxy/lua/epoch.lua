-- An epoch, such as "2 us-west-2", identifies the primary. Epochs are compared by counter and then by Region name.
local epoch = {}

-- Returns nil if the text is not an epoch.
function epoch.parse(text)
  if not text or #text > 48 then return nil end
  local digits, region = text:match('^(%d+) (%l%l%l?%l?%-[%l-]+%-%d)$')
  if not digits or #digits > 12 or region:find('--', 1, true) then return nil end
  return { counter = tonumber(digits), region = region, text = text }
end

-- Either epoch may be nil.
function epoch.higher(a, b)
  if not (a and b) then return a or b end
  if a.counter ~= b.counter then return a.counter > b.counter and a or b end
  return a.region >= b.region and a or b
end

-- Returns the highest epoch in a table, or nil if the table is empty.
function epoch.highest(epochs)
  local highest
  for _, each in pairs(epochs) do
    highest = epoch.higher(highest, each)
  end
  return highest
end

return epoch
