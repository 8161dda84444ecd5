-- Decides which member is the primary and where application connections go. Every function is pure.
--
-- Invariants:
-- 1. Only the Region in the highest epoch gets connections for writes. An old primary also reports "master", so roles
--    are used only by a new proxy that does not find a key.
-- 2. A connection goes only to an address that has been health checked.
-- 3. A connection is closed only if keeping it could lose a write or prolong an outage, not because a primary is busy.
--
-- `members` maps each Region to the state that facts.lua describes.
local epoch = require('epoch')
local facts = require('facts')
local stale_reads = require('stale-reads')

local rules = {}

local any, every = facts.any, facts.every

-- Returns the Region of the only master, if every member is healthy.
local function only_master(members)
  local masters = {}
  for region, member in pairs(members) do
    if member.role == 'master' then masters[#masters + 1] = region end
  end
  return every(members, facts.is_healthy) and #masters == 1 and masters[1] or nil
end

-- Whether every member's key points to the only master. A stale DNS response can briefly look the same.
local function is_unanimous(members, now)
  local master = only_master(members)
  return every(members, function(member)
    return member.epoch and member.epoch.region == master and facts.lasts(member, facts.LOST_S, now)
  end)
end

-- Returns the highest epoch for each Region, given the previous ones. Any application can write the key, and a false
-- epoch would hide the next failover, so an epoch is discarded in two cases:
-- - All members agree on the primary.
-- - The primary's own key has a lower epoch that still outranks the epoch of every other Region.
function rules.epochs(members, before, now)
  local epochs = {}
  for region, known in pairs(is_unanimous(members, now) and {} or before) do
    epochs[region] = known
  end
  local highest = epoch.highest(epochs)
  local named = highest and members[highest.region]
  if named and facts.names_itself(named) then
    epochs[named.region] = named.epoch
    if epoch.highest(epochs) ~= named.epoch then epochs[named.region] = highest end
  end
  for _, member in pairs(members) do
    local found = member.epoch
    if found then epochs[found.region] = epoch.higher(epochs[found.region], found) end
  end
  return epochs
end

-- Returns the primary Region, or nil while a new proxy is uncertain. `current` is the previous choice.
function rules.primary(members, known)
  local named = known.highest and known.highest.region
  if known.current then return named or known.current end
  if not facts.are_all_checked(members) then return nil end
  if not named then return only_master(members) end
  if known.is_remembered then return named end
  -- Another master without a key may be the real primary after FLUSHALL.
  local function is_competing(member)
    return facts.is_healthy(member) and member.role == 'master' and not member.epoch and member.region ~= named
  end
  return not any(members, is_competing) and named or nil
end

-- Whether the primary can receive new connections now.
local function is_available(members, primary, now)
  if not primary or not facts.may_take_writes(primary) then return false end
  -- A recovering member may have been replaced in the meantime, so give the other members time to report that.
  local function has_responded_since(member) return member.heard_at and member.heard_at >= primary.back_at end
  return every(members, has_responded_since) or now - primary.back_at >= facts.SILENT_S
end

-- Whether the proxy itself has lost connectivity and could therefore miss a failover. One lost member is not enough
-- evidence, because a slow command looks the same. A member that has never responded is ignored, because there may be
-- no network path to it.
local function is_cut_off(members, now)
  local lost = 0
  for _, member in pairs(members) do
    if member.state ~= 'silent' then return false end
    if member.heard_at and facts.is_lost(member, now) then lost = lost + 1 end
  end
  return lost > 1
end

local function reason_to_leave_primary(members, known, now)
  local member = members[known.route.region]
  if member.region ~= known.primary then return 'replaced' end
  -- Otherwise, pending commands could reach an old primary before a health check reaches the new one.
  if is_cut_off(members, now) then return 'cut_off' end
  if member.address == known.route.address then return member.role == 'replica' and 'demoted' or nil end
  -- A stale DNS response points to a replica or to nothing, and is soon corrected.
  if facts.may_take_writes(member) or now - member.moved_at > facts.LOST_S then return 'new_address' end
  return nil
end

local function route_to(member, stands_in_for)
  return { region = member.region, address = member.address, stands_in_for = stands_in_for }
end

-- All connections use one route, which has a `region`, an `address` and, for stale reads, the primary that it
-- `stands_in_for`.
--
-- `known` contains the `primary`, the `highest` epoch, the previous `route`, `has_stale_reads` and `is_abandoned`. The
-- result contains the new `route`, whether it `is_open` for new connections, and `why_end` if the previous route's
-- connections must be closed.
function rules.steer(members, known, now)
  local route, primary = known.route, members[known.primary]
  if known.is_abandoned then return { is_open = false, why_end = route and 'abandoned' } end
  local is_served = is_available(members, primary, now)
  local why_end
  if route and route.stands_in_for then
    why_end = stale_reads.why_end(members, known, { is_served = is_served, now = now })
    if not why_end then return { route = route, is_open = facts.is_healthy(members[route.region]) } end
  elseif route then
    why_end = reason_to_leave_primary(members, known, now)
  end
  if is_served then return { route = route_to(primary), is_open = true, why_end = why_end } end
  local replica = known.has_stale_reads and stale_reads.replica(members, known, now)
  if replica then
    return { route = route_to(replica, known.primary), is_open = true, why_end = why_end or route and 'stale_reads' }
  end
  return { route = not why_end and route or nil, is_open = false, why_end = why_end }
end

-- Whether the application may start. A cache outage must not block a deployment. A misconfigured proxy must block it,
-- before the new proxy replaces a working one. On a busy machine, the first check may finish before the cache rejects
-- the credentials.
function rules.is_ready(members, known, now)
  if known.has_served then return true end
  if any(members, function(member) return member.state == 'refused' or member.state == 'untrusted' end) then
    return known.was_ready and any(members, facts.is_healthy)
  end
  local are_all_lost = every(members, function(member) return facts.is_lost(member, now) end)
  return known.was_ready or are_all_lost or facts.are_all_checked(members) and any(members, facts.answers)
end

return rules
