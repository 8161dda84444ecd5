import type { Evidence } from '../contract/evidence.ts';
import type { Ineligibility, ReconcileMemory } from '../contract/journal.ts';
import type { Policy } from '../contract/policy.ts';
import type { Region } from '../contract/region.ts';
import type { Guard } from '../contract/request.ts';
import { findRecentIneligibility } from '../decision/candidate.ts';
import { findGuardViolations } from '../decision/guards.ts';
import { isReplicationProblem } from '../readiness/replication.ts';
import type { CallResult } from '../views.ts';

/**
 * Other Regions do not wait for a Region that cannot take over. Only that Region can check its own cache, credentials
 * and automation switch, so it records what blocks it in every pass, and the other Regions query that record during an
 * outage.
 */

/** A single failed read proves nothing, so a pass this much later must confirm it. */
const confirmAfterMs = 45_000;

/** The guards that block runs in one Region, regardless of the kind of outage. */
const localGuards: readonly Guard[] = ['TargetUnfit', 'AutomationOff', 'JournalBehind'];

/**
 * Returns the reason that this Region cannot take over. A Region that has just taken over is not reported as
 * ineligible, even if the others have not detected the takeover yet.
 */
export const getLocalIneligibility = (
  evidence: Evidence,
  { state, policy }: { readonly state: ReconcileMemory | undefined; readonly policy: Policy },
): Ineligibility | undefined => {
  const { here: region, roles, dataArriving, readAt: now } = evidence;
  const blockers = findGuardViolations(evidence, policy, now);
  const blockedReason = blockers.find(({ guard }) => localGuards.includes(guard))?.reason;
  // Replication to this Region broke while clients could still write, so another standby most likely has newer data.
  const replicationProblem = blockers.some(({ guard }) => guard === 'LossAboveLimit')
    ? state?.obstacles?.find(isReplicationProblem)
    : undefined;
  const detail = blockedReason ?? replicationProblem?.detail ?? (dataArriving.isUndated && dataArriving.detail);
  return detail && roles.here !== 'PRIMARY' ? renewIneligibility(state, { region, detail, now }) : undefined;
};

/**
 * Returns the reason that the preferred Region cannot take over, according to its response, which includes only
 * persistent problems. If `response` is undefined, the Region was not queried and its last response applies until it
 * expires.
 */
export const getPreferredIneligibility = (
  response: CallResult<string | undefined> | undefined,
  {
    state,
    region,
    now,
  }: { readonly state: ReconcileMemory | undefined; readonly region: Region; readonly now: number },
): Ineligibility | undefined => {
  if (response === undefined) return findRecentIneligibility(state, { region, now });
  if (response.outcome !== 'answered')
    return renewIneligibility(state, {
      region,
      detail: `its Reconcile function is not responding (${response.detail})`,
      now,
    });
  return response.value === undefined ? undefined : { region, detail: response.value, seenAt: now, countsFrom: now };
};

const renewIneligibility = (
  state: ReconcileMemory | undefined,
  { region, detail, now }: { readonly region: Region; readonly detail: string; readonly now: number },
): Ineligibility => {
  const countsFrom = findRecentIneligibility(state, { region, now })?.countsFrom ?? now + confirmAfterMs;
  return { region, detail, seenAt: now, countsFrom };
};
