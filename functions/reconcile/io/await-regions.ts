import { isPromotion } from '../../contract/journal.ts';
import { hadNoEffect } from '../../failover/promotion-status.ts';
import type { CallResult, GroupView, Ports } from '../../ports.ts';
import { nudge } from '../../publication/io/nudge.ts';
import { valueIfAnswered } from '../../shared/call-result.ts';
import { dayMs, minuteMs } from '../../shared/time.ts';
import type { OwnerState } from '../../state/claim.ts';
import { readPublishedIn } from '../../state/io/read-published.ts';
import type { Observation } from '../../state/observation.ts';
import { onlyPrimary } from '../../state/roles.ts';

/**
 * How often the role is read, and for how long in one turn, which Lambda ends after 60 s. Then the turn of the next
 * minute reads it.
 */
const everyMs = 5000;
const untilMs = 45_000;
/** How long after its call a promotion is waited for. Later, the turn of each minute reads the role only once. */
const longestMs = 10 * minuteMs;

interface Seen {
  readonly observation: Observation;
  /** The state of the claim's owner, and of the intent's owner. */
  readonly owner: OwnerState;
  readonly intentOwner: OwnerState;
  /** This turn was started by one that waited. */
  readonly follows: boolean;
}

/**
 * Waits for a promotion whose run is over, and starts another turn as soon as this Region is the primary. Clients wait
 * only for that turn, because nobody else leads them here.
 *
 * The other turn is for this datastore only, and never waits. Otherwise the number of invocations would multiply while
 * several datastores wait.
 */
export const followPromotion = async (
  ports: Pick<Ports, 'clock' | 'functions' | 'topology'>,
  seen: Seen,
): Promise<void> => {
  const { here, name, groups, readFrom, datastore } = seen.observation;
  const isPrimary = (look: CallResult<GroupView> | undefined): boolean => {
    const group = valueIfAnswered(look);
    return group !== undefined && onlyPrimary(group) === here;
  };
  if (seen.follows || isPrimary(groups.get(here)) || !isLeftBehind(seen)) return;
  let isOver = false;
  while (!isOver && ports.clock.now().getTime() - readFrom < untilMs) {
    await ports.clock.sleep(everyMs);
    isOver = isPrimary(await ports.topology.readGroup(here, datastore.globalReplicationGroupId));
  }
  const next = { follow: true, datastore: name } as const;
  // If this fails, it is not repeated, because the next minute's turn looks too.
  if (isOver) await ports.functions.nudge(here, next).catch(() => {});
};

/**
 * Whether a promotion may be under way that no run looks after. For a minute after a run has ended, its last function
 * may still call for one.
 */
const isLeftBehind = ({ observation, owner, intentOwner }: Seen): boolean => {
  const { incident, here, readAt, datastore, groups } = observation;
  const { claim, intent } = incident;
  if (owner === 'ended' && intent?.owner !== claim?.owner) return true;
  if (!intent || !isPromotion(intent) || intent.to !== here || intent.publishedAt || intent.refusedAt) return false;
  const group = groups.get(here);
  if (group && hadNoEffect(group, intent, readAt)) return false;
  const isOver = intentOwner === 'ended' || intentOwner === 'dead';
  return isOver && readAt - Date.parse(intent.calledAt) < Math.min(longestMs, datastore.policy.promotion * 1000);
};

/** How often the Region is read, and for how long in one turn. The next turn begins a minute after this one. */
const returnEveryMs = 5000;
const returnUntilMs = 45_000;
/** If a Region stays away for longer than this, only the turn of each minute looks for it. */
const closelyMs = dayMs;

/**
 * Waits for the Region that was replaced, and starts its `Reconcile` as soon as it answers. Until its parameter names
 * the new primary, its clients write to the old primary, and those writes are lost.
 */
export const nudgeReturned = async (
  ports: Pick<Ports, 'clock' | 'functions' | 'parameters'>,
  { name, here, incident: { outage }, readFrom }: Observation,
): Promise<void> => {
  const region = outage?.replaced;
  if (region === undefined || readFrom - Date.parse(outage?.since ?? '') > closelyMs) return;
  while (ports.clock.now().getTime() - readFrom < returnUntilMs) {
    const theirs = await readPublishedIn(ports, { region, name });
    if (valueIfAnswered(theirs)?.primaryRegion === here) return;
    const [reached] = theirs.outcome === 'answered' ? await nudge(ports, { regions: [region] }) : [];
    if (reached !== undefined) return;
    await ports.clock.sleep(returnEveryMs);
  }
};
