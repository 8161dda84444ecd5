import type { Evidence } from '../contract/evidence.ts';
import type { Ineligibility, ReconcileMemory } from '../contract/journal.ts';
import type { Policy } from '../contract/policy.ts';
import type { Region } from '../contract/region.ts';
import type { Guard } from '../contract/request.ts';
import { recentIneligibility } from '../decision/candidate.ts';
import { findGuardViolations } from '../decision/guards.ts';
import type { CallResult } from '../ports.ts';
import { isReplicationProblem } from '../readiness/replication.ts';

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
export const getLocalInability = (
  evidence: Evidence,
  { memory, policy }: { readonly memory: ReconcileMemory | undefined; readonly policy: Policy },
): Ineligibility | undefined => {
  const { here: region, roles, dataArriving, readAt: now } = evidence;
  const blockers = findGuardViolations(evidence, policy, now);
  const blockedReason = blockers.find(({ guard }) => localGuards.includes(guard))?.reason;
  // Replication to this Region broke while clients could still write, so another standby most likely has newer data.
  const stale = blockers.some(({ guard }) => guard === 'LossAboveLimit')
    ? memory?.obstacles?.find(isReplicationProblem)
    : undefined;
  const detail = blockedReason ?? stale?.detail ?? (dataArriving.isUndated && dataArriving.detail);
  return detail && roles.here !== 'PRIMARY' ? renewInability(memory, { region, detail, now }) : undefined;
};

/**
 * Returns the reason that the preferred Region cannot take over, according to its response, which includes only
 * persistent problems. If `response` is undefined, the Region was not queried and its last response applies until it
 * expires.
 */
export const preferredInability = (
  answer: CallResult<string | undefined> | undefined,
  {
    memory,
    region,
    now,
  }: { readonly memory: ReconcileMemory | undefined; readonly region: Region; readonly now: number },
): Ineligibility | undefined => {
  if (answer === undefined) return recentIneligibility(memory, { region, now });
  if (answer.outcome !== 'answered')
    return renewInability(memory, {
      region,
      detail: `its Reconcile function is not responding (${answer.detail})`,
      now,
    });
  return answer.value === undefined ? undefined : { region, detail: answer.value, seenAt: now, countsFrom: now };
};

const renewInability = (
  memory: ReconcileMemory | undefined,
  { region, detail, now }: { readonly region: Region; readonly detail: string; readonly now: number },
): Ineligibility => {
  const countsFrom = recentIneligibility(memory, { region, now })?.countsFrom ?? now + confirmAfterMs;
  return { region, detail, seenAt: now, countsFrom };
};
