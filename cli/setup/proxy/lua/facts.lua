-- The proxy's state for one member. This module does not access HAProxy or a clock. Times are in seconds.
--
--   address       the current DNS result. `moved_at` is the time of its last change.
--   state         the result of the last health check at that address, or nil until one has finished:
--                   "healthy"    the member returned its role and its key
--                   "refused"    the member rejected the proxy's credentials or a command
--                   "failing"    any other error from the server, such as LOADING
--                   "closing"    the host accepts the connection and closes it without a response
--                   "untrusted"  the certificate is invalid
--                   "silent"     anything else, which means that the member is unresponsive
--   role          "master" or "replica", if the last check found one
--   epoch         the value of the key, if the last check found a valid one
--   since         the time of the last state or role change. While "silent", each application handshake resets it.
--   asked_at      the start time of the running check
--   heard_at      the time of the last response
--   back_at       the time of the first response, or of the first after more than LOST_S without one
--   silence       the last "silent" period over LOST_S (`length_s`, `ended_at`). Cleared if the member is a replica.
--   fastest_s     the fastest response time, used as a measure of distance
--   connections   the number of application connections to the member
local facts = { SILENT_S = 2, LOST_S = 6, HESITATION_S = 0.5 }

function facts.is_healthy(member) return member.state == 'healthy' end

-- An error from the server also counts as a response.
function facts.answers(member) return facts.is_healthy(member) or member.state == 'refused' or member.state == 'failing' end

-- Whether the state and role have been unchanged for longer than this.
function facts.lasts(member, seconds, now) return member.state ~= nil and now - member.since > seconds end

function facts.is_lost(member, now) return not facts.answers(member) and facts.lasts(member, facts.LOST_S, now) end

-- Whether the running check is late, which means that the member is busy or is about to be marked unresponsive.
function facts.is_hesitating(member, now)
  return member.asked_at ~= nil and now - member.asked_at > member.fastest_s + facts.HESITATION_S
end

-- The application's credentials may work even if the proxy's do not, so a member with an unknown role qualifies.
function facts.may_take_writes(member) return facts.answers(member) and member.role ~= 'replica' end

function facts.names_itself(member)
  local named = member.epoch and member.epoch.region
  return facts.is_healthy(member) and member.role == 'master' and named == member.region
end

local function record_response(member, result, now)
  if not member.heard_at or now - member.heard_at > facts.LOST_S then member.back_at = now end
  if member.state == 'silent' and facts.is_lost(member, now) then
    member.silence = { length_s = now - member.since, ended_at = now }
  end
  if result.role == 'replica' then member.silence = nil end
  member.heard_at = now
  member.fastest_s = math.min(member.fastest_s or math.huge, result.took_s)
end

function facts.note_check(member, result, now)
  if facts.answers(result) then record_response(member, result, now) end
  if result.state ~= member.state or result.role ~= member.role then
    -- An unresponsive period starts with its check. If the check outlasted its timeout, the proxy itself was stalled.
    member.since = result.state == 'silent' and now - math.min(result.took_s, facts.SILENT_S) or now
  end
  member.state, member.role, member.epoch = result.state, result.role, result.epoch
end

-- A member that is still completing the application's handshakes is busy, not lost.
function facts.note_handshake(member, now)
  if member.state == 'silent' then member.since = now end
end

-- A new address is a different node, which has not been checked yet.
function facts.note_address(member, address, now)
  member.address, member.moved_at = address, now
  member.state, member.role, member.epoch = nil, nil, nil
end

-- `members` maps each Region to its facts.
function facts.any(members, predicate)
  for _, member in pairs(members) do
    if predicate(member) then return true end
  end
  return false
end

function facts.every(members, predicate)
  return not facts.any(members, function(member) return not predicate(member) end)
end

function facts.are_all_checked(members)
  return facts.every(members, function(member) return member.state end)
end

return facts
