import { expect, test } from '@jest/globals';
import { getStatements } from '../../../functions/contract/advice.ts';
import { assessObservation } from '../../../functions/health/assess-observation.ts';
import { findKeyToSeparatedCluster, mayOverwriteKey } from '../../../functions/reconcile/wrong-key.ts';
import { answered, failed, recordOf } from '../../support/readings.ts';
import { east, groupView, memberView, outside, west } from '../../support/sessions.ts';
import { type Facts, observation } from '../../support/standing.ts';

/** us-west-2 has left the Global Datastore, and us-east-1 is still published. */
const members = groupView(east).members.filter(({ region }) => region === east);
const rest = answered({ ...groupView(east), status: 'primary-only', members });
const withStandby = answered({ ...groupView(east), members });
const inEast: Facts = { localRegion: east, own: rest, other: rest };
const { role: _, globalReplicationGroupId: __, ...standalone } = memberView(west, 'PRIMARY');
const inWest: Facts = { localRegion: west, own: rest, other: rest, rest: { member: answered(standalone) } };
const separated = { ...recordOf(west, 2), separated: true } as const;

test.each<[string, boolean, Facts]>([
  ['the primary of a healthy datastore', true, { localRegion: east }],
  ['a primary that does not reach its standby', false, { localRegion: east, other: failed('dark') }],
  ['the last member', true, inEast],
  ['the last member, if the other Region no longer sees the group', true, { ...inEast, other: failed('unknown') }],
  ['the last member, if the other parameter is not read', false, { ...inEast, theirs: 'dark' }],
  ['the last member, if the other cluster is published', false, { ...inEast, theirs: separated }],
  ['the last member, if automation is off', false, { ...inEast, rest: { automation: 'off' } }],
  ['the cluster that has left', false, inWest],
  ['a primary with a standby left', true, { ...inEast, own: withStandby, other: failed('unknown') }],
])('%s may overrule the key: %s', (_who, expected, facts) => {
  const seen = observation(facts);
  const unknown = { owner: 'unknown', intentOwner: 'unknown', state: undefined } as const;
  expect(mayOverwriteKey({ ...unknown, observation: seen, assessment: assessObservation(seen, undefined) })).toBe(
    expected,
  );
});

const high = { counter: 40, region: west };

test.each([inEast, inWest])('$here warns about writes to a separated cluster that only the key points to', (facts) => {
  const { reason, action = '' } = findKeyToSeparatedCluster(observation(facts), { epoch: high }) ?? {};
  expect([reason, getStatements(action)]).toEqual(['PrimaryNotAnnounced', [{ code: 'StrayWrites' }]]);
});

test.each<[string, Facts, typeof high | undefined]>([
  ['is missing', inWest, undefined],
  ['points to the published Region', inWest, { ...high, region: east }],
  ['is older than the published epoch', { ...inWest, theirs: recordOf(east, 41) }, high],
  ['points to a cluster that is published as separated', { ...inWest, mine: separated }, high],
  ['points to a secondary', { localRegion: east }, high],
  ['points to this secondary', { localRegion: west }, high],
  ['points to a Region that was never a member', inEast, { ...high, region: outside }],
  ['cannot be compared with the members', { ...inEast, own: failed('dark') }, high],
  ['cannot be compared with a parameter', { ...inWest, mine: 'none', theirs: 'none' }, high],
])('nobody is warned of stray writes if the key %s', (_what, facts, epoch) => {
  expect(findKeyToSeparatedCluster(observation(facts), epoch ? { epoch } : {})).toBeUndefined();
});
