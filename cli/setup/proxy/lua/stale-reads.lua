-- Decides when connections read from a replica if PROXY_STALE_READS is set. Every function is pure.
--
-- Invariant: such connections never stay on a node that is known to accept writes, because its promotion may be undone
-- or may not be a failover at all. See rules.lua for `members` and `known`.
local facts = require('facts')

local stale_reads = {}

-- A stall of up to `length_s` may recur within `within_s` of its end. A job repeats a slow command after a while. A
-- client library retries even a very slow command immediately, because the switch to a replica closed its connection.
local STALLS = { { length_s = 35, within_s = 60 }, { length_s = 120, within_s = 10 } }
local MIN_GRACE_S = 30

-- A cache at its connection limit closes new connections while existing ones keep working.
local function is_unavailable(primary)
  if primary.state == 'silent' or primary.role == 'replica' then return true end
  return not facts.answers(primary) and primary.connections == 0
end

-- How long the primary must be unavailable. Each switch closes all connections, so a recurring stall must not cause
-- one.
local function grace_period_s(primary)
  local last = primary.state == 'silent' and primary.silence
  local function may_recur(stall)
    return last.length_s <= stall.length_s and primary.since - last.ended_at < stall.within_s
  end
  return last and facts.any(STALLS, may_recur) and math.max(MIN_GRACE_S, 1.5 * last.length_s) or facts.LOST_S
end

-- A replica with a different epoch is replicating from another primary or has missed a failover.
local function is_eligible(member, highest)
  local has_epoch = highest ~= nil and member.epoch ~= nil and member.epoch.text == highest.text
  return has_epoch and facts.is_healthy(member) and member.role == 'replica'
end

function stale_reads.has_fit_replica(members, highest)
  return facts.any(members, function(member) return is_eligible(member, highest) end)
end

local function is_nearer(a, b)
  if a.fastest_s ~= b.fastest_s then return a.fastest_s < b.fastest_s end
  return a.region < b.region
end

-- Returns the nearest eligible replica after the primary has been unavailable for long enough.
function stale_reads.replica(members, known, now)
  local primary = members[known.primary]
  if not (primary and is_unavailable(primary) and facts.lasts(primary, grace_period_s(primary), now)) then return nil end
  local nearest
  for _, member in pairs(members) do
    if is_eligible(member, known.highest) and (not nearest or is_nearer(member, nearest)) then nearest = member end
  end
  return nearest
end

-- Returns the reason why connections must leave their replica, or nil. `is_served` is whether the primary can accept
-- them.
function stale_reads.why_end(members, known, moment)
  local route, now = known.route, moment.now
  local replica = members[route.region]
  if moment.is_served then
    if route.stands_in_for ~= known.primary then return 'new_primary' end
    -- A single response does not end an outage.
    if facts.lasts(members[known.primary], facts.SILENT_S, now) then return 'primary_is_back' end
  end
  if replica.address ~= route.address then return 'new_address' end
  if replica.role == 'master' then return 'promoted' end
  local is_busy = replica.state == 'silent' and not facts.is_lost(replica, now)
  return not (is_busy or is_eligible(replica, known.highest)) and 'unfit' or nil
end

return stale_reads
