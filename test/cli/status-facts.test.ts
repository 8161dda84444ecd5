import { expect, test } from '@jest/globals';
import { canAllWrite } from '../../cli/inspect/datastore/clients.ts';
import { collectStatusFacts } from '../../cli/inspect/datastore/facts.ts';
import { listActiveAlarms } from '../../cli/inspect/datastore/open-problems.ts';
import type { RegionStatus } from '../../cli/inspect/datastore/read-region.ts';
import { getNextStep } from '../../functions/advice/next-step.ts';
import { valueOrUndefined } from '../../functions/shared/call-result.ts';
import { getReconcileOwner } from '../../functions/state/lock.ts';
import { calm, observeWorld, type World } from '../functions/advice/a-world.ts';
import { answered, recordOf } from '../support/readings.ts';
import { claimBy } from '../support/run.ts';
import { ago, east, west } from '../support/sessions.ts';
import { intent, memory } from '../support/standing.ts';
import { third, threeSessions, threeView } from '../support/three-regions.ts';

const lost: World = { ...calm, primary: 'Region lost', checks: 20 };

test('a paged outage determines the verdict while no health check can be read', () => {
  expect(observeWorld(lost, [[west, 'probe']]).status.availability.state).toBe('unserved');
});

test('a change that began before the call is not attributed to that call', () => {
  const { status } = observeWorld({ ...lost, change: 'promotion' });
  const regions = status.regions.map((each) => ({
    ...each,
    state: answered({ ...memory(1), changingSince: ago(500) }),
  }));
  expect([status, { ...status, regions }].map((each) => collectStatusFacts(each).activity?.kind)).toEqual([
    'promotion',
    'change',
  ]);
});

test('a standby with a working cache is chosen over the preferred one', () => {
  const standby = (region: string, isStandbyDown: boolean) =>
    ({
      ...observeWorld({ ...lost, isStandbyDown }).status.regions[1],
      region,
      group: answered(threeView(east)),
    }) as RegionStatus;
  const chosen = [false, true].map((isDown) => {
    const regions = [standby(third, false), standby(west, isDown)];
    return collectStatusFacts({ ...observeWorld(lost).status, datastore: threeSessions, regions }).standby?.region;
  });
  expect(chosen).toEqual([west, third]);
});

test('rejected credentials do not prove an outage, and the advice points to the secret', () => {
  const { status } = observeWorld({ ...lost, primary: 'WRONGPASS', isStandbyDown: true });
  expect([status.availability.state, getNextStep(collectStatusFacts(status)).code]).toEqual([
    'unknown',
    'CorrectLogin',
  ]);
});

test.each([
  ['well', ['replication-broken in us-west-2']],
  ['nodes lost', ['primary-down in us-west-2', 'replication-broken in us-west-2']],
] as const)('an alarm counts only until a health check refutes it (primary: %s)', (primary, raised) => {
  const alarms = answered(['primary-down', 'replication-broken'] as const);
  const { status } = observeWorld({ ...lost, primary });
  const alarmed = { ...status, regions: status.regions.map((each) => ({ ...each, alarms })) };
  expect(listActiveAlarms(alarmed).map(({ reason, region }) => `${reason} in ${region}`)).toEqual(raised);
  // The journal may have stopped recording checks before the outage.
  expect(listActiveAlarms({ ...alarmed, readAt: status.readAt + 600_000 })).toHaveLength(4);
});

/** The facts for a healthy primary, given this stored state in the standby's Region. */
const factsWith = (standby: Partial<RegionStatus>, isStandbyDown = false) => {
  const { status } = observeWorld({ ...lost, primary: 'well', isStandbyDown });
  const regions = status.regions.map((each) => (each.region === west ? { ...each, ...standby } : each));
  return collectStatusFacts({ ...status, regions });
};

const dark = { outcome: 'dark', detail: 'no response' } as const;
const editedAt = '2026-01-01T00:00:00Z';
const edit = { reason: 'ParameterEdited (plain)', firstSeenAt: editedAt, lastSeenAt: editedAt, pagedAt: editedAt };
const published = { ...intent(2), publishedAt: new Date(ago(60)).toISOString() };

test.each<[boolean, string, Partial<RegionStatus>]>([
  [true, 'all is well', {}],
  [true, 'it is unreachable', { published: dark, group: dark }],
  [false, 'an edit to a plain parameter is open', { state: answered({ ...memory(1), standing: [edit] }) }],
  [false, 'only its Parameter Store is unreachable', { published: dark }],
  [
    false,
    'its journal has a published epoch that no parameter has',
    { incident: answered({ datastore: 'sessions', epoch: published.epoch, intent: published }) },
  ],
])('gdf confirms that all clients can write: %s, if in the standby Region %s', (expected, _, standby) => {
  const { status } = observeWorld({ ...lost, primary: 'well' });
  const regions = status.regions.map((each) => (each.region === west ? { ...each, ...standby } : each));
  expect(canAllWrite({ ...status, regions })).toBe(expected);
});

test('a Reconcile pass is not offered as a run to follow', () => {
  const kinds = ['run-1', getReconcileOwner('1')].map((owner) => {
    const claim = { ...claimBy('run-1'), owner };
    return factsWith({ incident: answered({ datastore: 'sessions', claim }) }).activity?.kind;
  });
  expect(kinds).toEqual(['run', undefined]);
});

test('a firing client alarm is the next thing to check, even though the test writes succeed', () => {
  const { status } = observeWorld({ ...lost, primary: 'well' });
  const { caveat } = collectStatusFacts({ ...status, firing: [{ region: east, name: 'writes-fail' }] });
  expect(caveat).toEqual({ code: 'CheckClients', reason: 'writes-fail', region: east });
});

test.each([
  [60, undefined],
  [400, 'CheckClients'],
])('%i s after an outage, a client alarm that is still firing results in %s', (seconds, code) => {
  const { status } = observeWorld({ ...lost, primary: 'well' });
  const servedSince = new Date(status.readAt - seconds * 1000).toISOString();
  const incident = answered({
    datastore: 'sessions',
    outage: { since: servedSince, servedSince, told: [], revision: 1 },
  });
  const regions = status.regions.map((each) => ({ ...each, incident }));
  expect(collectStatusFacts({ ...status, regions, firing: [{ region: east, name: 'writes-fail' }] }).caveat?.code).toBe(
    code,
  );
});

test('a blocker is listed before the alarm that it raises', () => {
  expect(factsWith({ alarms: answered(['probe-ran']) }, true).caveat).toMatchObject({ reason: 'StandbyDown' });
});

test('a failed check does not indicate a partition while the standby still publishes itself', () => {
  const probe = observeWorld(lost).status.regions[1]?.probe;
  const codes = [east, west].map(
    (region) => factsWith({ probe, published: answered(recordOf(region, 1)) }).caveat?.code,
  );
  expect(codes).toEqual(['CheckLink', undefined]);
});

test.each([
  ['modifying', 'AwaitChange'],
  ['available', 'Publish'],
])(
  'if break glass has published a Region that the API reports as a secondary, and the status is %s, the step is %s',
  (state, code) => {
    const { status } = observeWorld({ ...lost, primary: 'well' });
    const regions = status.regions.map((each) => ({
      ...each,
      group: answered({ ...valueOrUndefined(each.group), status: state }),
      ...(each.region === west && { published: answered({ ...recordOf(west, 9), byHand: true }) }),
    })) as RegionStatus[];
    const availability = { state: 'unknown', detail: 'the parameter differs from the roles' } as const;
    expect(getNextStep(collectStatusFacts({ ...status, regions, availability })).code).toBe(code);
  },
);
