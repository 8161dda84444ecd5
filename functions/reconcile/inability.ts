import type { Evidence } from '../contract/evidence.ts';
import type { Inability, ReconcileMemory } from '../contract/journal.ts';
import type { Policy } from '../contract/policy.ts';
import type { Region } from '../contract/region.ts';
import type { Guard } from '../contract/request.ts';
import { freshInability } from '../decision/candidate.ts';
import { objections } from '../decision/guards.ts';
import type { CallResult } from '../ports.ts';
import { isOfReplication } from '../readiness/replication.ts';

/**
 * Nobody waits for a Region that cannot take over. Only that Region sees its cache, its login and its switch. So it notes
 * in every pass what holds it, and in an outage the other Regions ask it for that note.
 */

/** One failed read proves nothing: a pass this much later must see the same. */
const lastingMs = 45_000;

/** The guards that hold runs in one Region, whatever the outage is like. */
const ownGuards: readonly Guard[] = ['TargetUnfit', 'AutomationOff', 'JournalBehind'];

/** What keeps this Region from taking over. A Region that has just taken over is not unable, although others may not know yet. */
export const ownInability = (
  evidence: Evidence,
  { memory, policy }: { readonly memory: ReconcileMemory | undefined; readonly policy: Policy },
): Inability | undefined => {
  const { here: region, roles, dataArriving, readAt: now } = evidence;
  const against = objections(evidence, policy, now);
  const held = against.find(({ guard }) => ownGuards.includes(guard))?.reason;
  // Its replication broke while clients were served, so another standby most likely holds newer data.
  const stale = against.some(({ guard }) => guard === 'LossAboveLimit')
    ? memory?.obstacles?.find(isOfReplication)
    : undefined;
  const detail = held ?? stale?.detail ?? (dataArriving.isUndated && dataArriving.detail);
  return detail && roles.here !== 'PRIMARY' ? seenAgain(memory, { region, detail, now }) : undefined;
};

/**
 * What keeps the preferred Region from taking over, by its answer. It reports only what has lasted. Without an `answer`
 * it was not asked, and its last one counts until that is too old.
 */
export const preferredInability = (
  answer: CallResult<string | undefined> | undefined,
  {
    memory,
    region,
    now,
  }: { readonly memory: ReconcileMemory | undefined; readonly region: Region; readonly now: number },
): Inability | undefined => {
  if (answer === undefined) return freshInability(memory, { region, now });
  if (answer.outcome !== 'answered')
    return seenAgain(memory, { region, detail: `its function Reconcile does not answer (${answer.detail})`, now });
  return answer.value === undefined ? undefined : { region, detail: answer.value, seenAt: now, countsFrom: now };
};

const seenAgain = (
  memory: ReconcileMemory | undefined,
  { region, detail, now }: { readonly region: Region; readonly detail: string; readonly now: number },
): Inability => {
  const countsFrom = freshInability(memory, { region, now })?.countsFrom ?? now + lastingMs;
  return { region, detail, seenAt: now, countsFrom };
};
