-- The routing messages for the log and /ready. Every function is pure. See rules.lua for `members` and `known`.
local facts = require('facts')
local stale_reads = require('stale-reads')

local sentences = {}

local reasons = {
  replaced = 'it is no longer the primary',
  demoted = 'it has become a replica',
  new_address = 'its address has changed',
  cut_off = 'no member is responding',
  stale_reads = 'it is unavailable, and a replica can serve reads',
  new_primary = 'the new primary accepts writes',
  primary_is_back = 'the primary has recovered',
  promoted = 'it accepts writes although the key does not point to it yet',
  unfit = 'it can no longer serve reads for the primary',
  abandoned = 'this process was told to stop, and could miss a new address',
}

function sentences.ending(region, why) return ('closing all connections to %s, because %s'):format(region, reasons[why]) end

local function is_in_a_key(members, highest)
  return facts.any(members, function(member) return member.epoch and member.epoch.text == highest.text end)
end

local function explain_missing_primary(members, known)
  local region, member = known.primary, members[known.primary]
  if not region and not facts.are_all_checked(members) then return 'the first health checks are running' end
  if not region and not facts.any(members, facts.is_healthy) then return 'the health check is failing for every member' end
  if not region then return 'neither keys nor roles show which member is the primary' end
  if not member and is_in_a_key(members, known.highest) then
    return 'the key points to ' .. region .. ', which is not in these files. If you added that Region, restart with new files'
  end
  if not member then return 'the last known primary, ' .. region .. ', is not in these files' end
  if not member.state then return 'the proxy is checking the new address of ' .. region end
  if member.role == 'replica' then return 'the last known primary, ' .. region .. ', is a replica' end
  if member.state == 'closing' then return 'the primary, ' .. region .. ', is not accepting new connections' end
  if not facts.answers(member) then return 'the primary, ' .. region .. ', cannot be reached' end
  return 'the proxy is checking that ' .. region .. ' can be used'
end

local function stale_reads_note(members, known)
  local primary = members[known.primary]
  local wants_replica = known.has_stale_reads and primary and primary.state == 'silent'
  if not wants_replica or stale_reads.has_fit_replica(members, known.highest) then return '' end
  return '. No replica with the latest epoch can serve reads'
end

-- Describes where new connections go.
function sentences.connections(members, known)
  local route = known.route
  if known.is_abandoned then return 'this process no longer serves connections' end
  if not known.is_open then
    return 'connections are waiting: ' .. explain_missing_primary(members, known) .. stale_reads_note(members, known)
  end
  if route.stands_in_for then
    local text = 'connections are read-only, from the replica %s, whose data may be stale: %s'
    return text:format(route.region, explain_missing_primary(members, known))
  end
  local is_refused = members[route.region].state == 'refused'
  local warning = '. Its health check was rejected: the proxy keeps this member, but may miss a failover'
  return 'connections go to ' .. route.region .. (is_refused and warning or '')
end

-- If a master's key points to itself with a lower epoch, either it is an old primary or the remembered epoch is false.
-- Only an operator can determine which. `known.epoch_file` is the path of the epoch file.
function sentences.doubt(members, known, now)
  local primary = members[known.primary]
  if not (known.primary and known.highest) or is_in_a_key(members, known.highest) then return nil end
  if primary and not facts.lasts(primary, facts.LOST_S, now) then return nil end
  local claimant
  for region, member in pairs(members) do
    if facts.names_itself(member) and (not claimant or region < claimant) then claimant = region end
  end
  if not claimant then return nil end
  local deletion = known.epoch_file and ('delete the epoch file %s, and '):format(known.epoch_file) or ''
  local text = 'no reachable key has the stored epoch "%s". '
    .. 'Only if gdf status reports %s as the primary, %srestart the proxy'
  return text:format(known.highest.text, claimant, deletion)
end

return sentences
