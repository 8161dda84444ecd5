import { expect, test } from '@jest/globals';
import type { TouchResponse } from '../../../functions/contract/touch.ts';
import { getProblemCause } from '../../../functions/reconcile/known-causes.ts';
import { getNextOutageRecord } from '../../../functions/reconcile/outage.ts';
import { planRecoveryPage } from '../../../functions/reconcile/outage-ended.ts';
import type { AppliedPass } from '../../../functions/reconcile/pass.ts';
import { findPrimaryToQuery, withPrimaryReport } from '../../../functions/reconcile/primary-report.ts';
import { listReadinessWarnings } from '../../../functions/reconcile/problems.ts';
import type { Observation } from '../../../functions/state/observation.ts';
import { passOver } from '../../support/pass.ts';
import { aProblem } from '../../support/problem.ts';
import {
  answered,
  failed,
  primaryLost,
  probeMemory,
  recordOf,
  shardLook,
  touchAnswer,
} from '../../support/readings.ts';
import { ago, east, groupView, instant, now, sessions, west } from '../../support/sessions.ts';
import { memory } from '../../support/standing.ts';

const inBoth = <T>(value: T) => new Map([east, west].map((region) => [region, answered(value)]));

/** Both caches reject the credentials of the standby, us-west-2. */
const lockedOut = (touch: Partial<TouchResponse> = {}, parts: Partial<Observation> = {}): AppliedPass =>
  passOver(
    primaryLost({
      datastore: { ...sessions, profile: 'economy' },
      groups: inBoth(groupView(east)),
      published: inBoth(recordOf(east, 1)),
      witness: new Map(),
      clientAlarms: [],
      probe: probeMemory({ badSince: undefined }),
      touchResult: answered(
        touchAnswer({
          local: { reach: 'alive', refusal: 'WRONGPASS', shards: [] },
          remote: { reach: 'alive', wrote: false, refusal: 'WRONGPASS' },
          ...touch,
        }),
      ),
      ...parts,
    }),
  );

const partlyReadable: Partial<TouchResponse> = {
  local: { reach: 'alive', shards: [shardLook({ refusal: 'NOPERM' })] },
};

const unchecked = { touchResult: failed('unknown') };

const reported = (pass: AppliedPass, ageMs: number | undefined): AppliedPass => ({
  ...pass,
  assessment: withPrimaryReport(pass, { primary: east, ageMs }),
});

test.each<[string | undefined, string, AppliedPass]>([
  [east, 'both caches reject the credentials', lockedOut()],
  [east, 'it could not check either cache', lockedOut({}, unchecked)],
  [
    undefined,
    'it could not check, and the parameters point elsewhere',
    lockedOut({}, { ...unchecked, published: inBoth(recordOf('eu-central-1', 2)) }),
  ],
  [undefined, 'its own cache accepts them', lockedOut({ local: touchAnswer().local })],
  [undefined, 'the primary does not respond', lockedOut({ remote: touchAnswer().remote })],
  [undefined, 'the primary is full', lockedOut({ remote: { reach: 'alive', wrote: false, refusal: 'OOM' } })],
  [
    undefined,
    'replication is seen to have stopped',
    lockedOut(partlyReadable, { datastore: { ...sessions, profile: 'fast' } }),
  ],
  [undefined, 'it is the primary', lockedOut({}, { groups: inBoth(groupView(west)) })],
  [undefined, 'a Region is separated', lockedOut({}, { published: inBoth(recordOf(east, 2, { separated: true })) })],
  [undefined, 'the parameters point elsewhere', lockedOut({}, { published: inBoth(recordOf('eu-central-1', 2)) })],
])('a Region queries %s about the last write if %s', (expected, _, pass) => {
  expect(findPrimaryToQuery(pass)).toBe(expected);
});

test.each<[boolean, string, AppliedPass]>([
  [false, 'the primary has missed one check', reported(lockedOut(), 180_000)],
  [true, 'its last write is older', reported(lockedOut(), 180_001)],
  [true, 'it is that old with fast', reported(lockedOut({}, { datastore: { ...sessions, profile: 'fast' } }), 90_000)],
  [true, 'it reports no write', reported(lockedOut(), undefined)],
  [true, 'a client alarm fires', reported(lockedOut({}, { clientAlarms: primaryLost().clientAlarms }), 0)],
])('an outage is recorded: %s, if %s', (expected, _, pass) => {
  expect(getNextOutageRecord(pass, now) !== undefined).toBe(expected);
});

test('the report does not change the evidence for a promotion', () => {
  const pass = lockedOut();
  expect(reported(pass, 0).assessment.evidence).toBe(pass.assessment.evidence);
});

test('StandbyDown is paged, but not an earlier finding that the standby cannot check again', () => {
  const readiness = { isTtlTooLong: false, checkedAt: undefined, blockers: [{ reason: 'LoginsDiffer', detail: 'd' }] };
  expect(listReadinessWarnings({ ...reported(lockedOut(), 0), readiness })).toMatchObject([
    { reason: 'StandbyDown', isMuted: false },
    { reason: 'LoginsDiffer', isMuted: true },
  ]);
});

test('the end of a paged outage waits until StandbyDown has been paged', () => {
  const [since, until] = [instant(ago(600)), instant(ago(60))];
  const outage = { since, servedSince: until, told: [{ topic: 'held:Any', at: since }], revision: 1 };
  const pass = reported(lockedOut(), 0);
  const state = { ...memory(1), standing: [{ reason: 'StandbyDown', lastSeenAt: until, pagedAt: until }] };
  expect(planRecoveryPage(pass, { outage, until, now })).toBe('ProblemComesFirst');
  expect(planRecoveryPage({ ...pass, state }, { outage, until, now })).toMatchObject({ topic: 'over' });
});

test.each([
  ['standbyCredentials', 'rejects the credentials', lockedOut()],
  ['StandbyDown', 'does not respond', lockedOut({ local: { reach: 'unreachable', shards: [] } })],
])('the cause of StandbyDown is %s if the cache %s', (expected, _, pass) => {
  expect(getProblemCause(aProblem('StandbyDown'), pass)?.name).toBe(expected);
});
