import { expect, test } from '@jest/globals';
import { maxEpochCounter } from '../../../functions/contract/epoch.ts';
import { planCalls } from '../../../functions/failover/dry-run.ts';
import type { PlannedDns } from '../../../functions/publication/dns-blockers.ts';
import type { Observation } from '../../../functions/state/observation.ts';
import { answered, failed, primaryLost, recordOf, shardLook } from '../../support/readings.ts';
import { clockCounter, east, endpointOf, groupView, memberView, sessions, west } from '../../support/sessions.ts';

const calls = ['elasticache:Failover', 'elasticache:Disassociate', 'ssm:', 'route53:'] as const;
type Call = (typeof calls)[number];
const atRoute53: PlannedDns = answered({ target: endpointOf(east), blocker: undefined });
const planned = (call: Call, parts: Partial<Observation> = {}, dns = atRoute53) =>
  planCalls(primaryLost(parts), dns).filter((each) => each.call.startsWith(call));
const separable = { datastore: { ...sessions, policy: { ...sessions.policy, separation: 'approve' as const } } };
const isPrimary = { groups: new Map([[west, answered(groupView(west))]]) };
const member = memberView(west, 'SECONDARY');
const without = { member: answered({ ...member, primary: undefined }) };

test('a dry run plans each call of a failover in order, with the value before and after', () => {
  const plan = planCalls(primaryLost(separable), atRoute53);
  expect(plan.map(({ call }) => calls.find((each) => call.startsWith(each)))).toEqual(calls);
  const [promotion, separation, publication, dns] = plan;
  expect(promotion).toMatchObject({ before: `primary ${east}`, after: expect.stringContaining('sessions-usw2') });
  expect(separation?.after).toContain('cannot be undone');
  expect(JSON.parse(publication?.before ?? '')).toEqual(recordOf(east, 1));
  expect(publication?.after).toContain(`"epoch":{"counter":${clockCounter},"region":"us-west-2"}`);
  expect(dns).toMatchObject({ before: endpointOf(east), after: endpointOf(west) });
});

test.each<[call: Call, where: string, parts: Partial<Observation>]>([
  ['elasticache:Failover', 'this Region is the primary', isPrimary],
  ['elasticache:Disassociate', 'the policy does not allow separation', {}],
  ['elasticache:Disassociate', 'this Region is the primary', { ...separable, ...isPrimary }],
  ['ssm:', 'its own cluster cannot be read', { member: failed('dark') }],
  ['route53:', 'its own cluster cannot be read', { member: failed('dark') }],
  ['route53:', 'no record is configured', { datastore: { ...sessions, dns: 'none' } }],
])('%s is not planned if %s', (call, _, parts) => {
  expect(planned(call, parts)).toEqual([]);
});

test.each([
  [{ epoch: { counter: 1, region: east } }, '1 us-east-1', `${clockCounter} us-west-2`],
  [{ epoch: { counter: 40_000_000, region: east } }, '40000000 us-east-1', '40000001 us-west-2'],
  [{ epoch: { counter: 40_000_000, region: west } }, '40000000 us-west-2', '40000000 us-west-2'],
  [{}, 'no epoch', `${clockCounter} us-west-2, unless another Region lacks announcePrimary`],
])('the key that identifies the primary is planned as it would be written: %j', (announcement, before, after) => {
  const touchResult = answered({
    seenAt: 0,
    local: { reach: 'alive' as const, shards: [shardLook({ announcement })] },
  });
  const plan = planCalls(primaryLost({ touchResult }), atRoute53);
  expect(plan).toContainEqual({ call: 'redis:SET failover:primary in us-west-2', before, after });
});

const spent = { datastore: 'sessions', epoch: { counter: maxEpochCounter, region: east } };
const compatible = { ...member, cluster: true, configuration: 'cfg.example' };
const { primary: primaryHost = '', ...cluster } = compatible;
test.each<[call: Call, member: 'before' | 'after', told: string, parts: Partial<Observation>]>([
  ['elasticache:Failover', 'before', 'unclear', { groups: new Map() }],
  ['elasticache:Disassociate', 'after', 'standalone', { ...separable, groups: new Map() }],
  ['ssm:', 'before', 'absent', { published: new Map() }],
  ['ssm:', 'after', 'nothing: PublicationFailed', without],
  ['ssm:', 'after', 'nothing: PlanChanged', { incident: spent }],
  ['route53:', 'after', 'cfg.example', { member: answered(cluster) }],
  ['route53:', 'after', primaryHost, { member: answered(compatible) }],
  ['route53:', 'after', 'no endpoint', without],
])('the plan for %s has as its "%s" value: %s', (call, which, told, parts) => {
  expect(planned(call, parts)[0]?.[which]).toContain(told);
});

test('a dry run reports anything that would keep clients on the old address', () => {
  const encrypted = { outcome: 'unknown', detail: 'it is a SecureString', garbled: true, isEncrypted: true } as const;
  expect(planned('ssm:', { published: new Map([[west, encrypted]]) })).toMatchObject([
    { before: 'it is a SecureString', after: expect.stringMatching(/^nothing: delete the parameter/) },
  ]);
  const weighted = answered({ target: 'one, two', blocker: 'it is one of a routed set' });
  expect(planned('route53:', {}, weighted)).toMatchObject([
    { before: 'one, two', after: 'nothing: it is one of a routed set' },
  ]);
  expect(planned('route53:', {}, failed('dark'))).toMatchObject([
    { before: expect.stringMatching(/could not be read/) },
  ]);
});

test.each<[fence: boolean, parts: Partial<Observation>]>([
  [true, {}],
  [false, { groups: new Map() }],
])(
  'the plan of a switchover begins with the pause (fence: %s), and has no separation and no cooldown',
  (fence, parts) => {
    const plan = planCalls(primaryLost({ ...separable, ...parts }), atRoute53, { mode: 'switchover', fence });
    expect(plan.map(({ call }) => call.split(':')[0])).toEqual(['lambda', 'elasticache', 'ssm', 'route53']);
    expect(plan[0]?.after.startsWith('nothing')).toBe(!fence);
    expect(JSON.parse(plan[2]?.after ?? '')).not.toHaveProperty('promotedAt');
  },
);

test('a dry run shows a parameter and a DNS record that do not exist as absent', () => {
  const nothing = answered({ target: undefined, blocker: undefined });
  const plan = planCalls(primaryLost({ published: new Map([[west, answered(undefined)]]) }), nothing);
  expect(plan.slice(1).map(({ before }) => before)).toEqual(['absent', 'absent']);
});
