import type { ExtraObservations } from '../../functions/advice/extra-observations.ts';
import type { Confirmation, Evidence } from '../../functions/contract/evidence.ts';
import type { Assessment } from '../../functions/contract/execution.ts';
import type { Policy } from '../../functions/contract/policy.ts';
import { decide } from '../../functions/decision/decide.ts';
import { ago, east, instant, now, west } from './sessions.ts';

export const policy: Policy = {
  automation: 'auto',
  persistence: 120,
  grace: 180,
  lossLimit: 60,
  cooldown: 3600,
  approval: 900,
  freeze: 180,
  promotion: 300,
  separation: 'never',
  poll: 5,
};

/** The detail that the product reports for each source and verdict. */
const details: Record<Confirmation['by'], Record<Confirmation['verdict'], string>> = {
  ownReach: {
    down: 'request timed out',
    up: 'the published primary accepts writes',
    unknown: 'this network has not reached the primary in the last day',
  },
  primaryApi: {
    down: 'unreachable from us-west-2 and from eu-west-1 (witness)',
    up: 'it is responding',
    unknown: "this Region's API is not responding either",
  },
  clientView: {
    down: 'checkout-errors in eu-west-1 is in ALARM',
    up: 'checkout-errors in eu-west-1 is OK',
    unknown: 'checkout-errors in eu-west-1 cannot be read',
  },
};

export const confirmation = (
  by: Confirmation['by'],
  verdict: Confirmation['verdict'],
  outside = by !== 'ownReach',
): Confirmation => ({ by, verdict, outside, detail: details[by][verdict] });

/**
 * us-east-1 is lost, and every fact is exactly at its limit: two confirmations, one of them from outside; everything
 * bad for exactly `persistence`; the cooldown just over; the loss exactly at `lossLimit`. If any fact were slightly
 * worse, nothing would be promoted.
 */
export const justPromotable: Evidence = {
  readFrom: now,
  readAt: now,
  here: west,
  trigger: 'automatic',
  override: [],
  automation: 'auto',
  roles: { primary: east, here: 'SECONDARY', disagree: [], expected: east },
  dataArriving: { verdict: 'stopped', lastMovedAt: ago(150), detail: 'no data has arrived for 150 s' },
  badSince: ago(120),
  confirmations: [
    confirmation('ownReach', 'down'),
    confirmation('primaryApi', 'down'),
    confirmation('clientView', 'up'),
  ],
  target: { faults: [], lossBoundMs: 60_000, recoveryPoint: ago(180) },
  preferred: west,
  lastPromotedAt: ago(3600),
  highestEpoch: { counter: 4, region: east },
};

/** Returns the result of `AssessHealth` for the given facts. */
export const assessmentOf = (
  facts: Partial<Evidence> = {},
  next: Assessment['next'] = 'close',
  by: Policy = policy,
): Assessment => {
  const evidence = { ...justPromotable, ...facts };
  return { assessedAt: instant(now), next, decision: decide(evidence, by, now), evidence };
};

/** A `Reconcile` pass that has observed nothing other than its evidence. */
export const nothingBeside: ExtraObservations = {
  isDeleted: false,
  isAlone: false,
  isPreferredStandbyUnreachable: false,
  isAuthRejected: false,
  unread: undefined,
  unpublished: undefined,
  standby: undefined,
};
