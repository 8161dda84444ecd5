import type { Entry } from '../../sandbox/history.ts';
import { called, calm, east, effect, fault, incident, intent, promoted, published, put, west } from './a-run.ts';
import { testNonViolations, testViolations } from './checker-cases.ts';

/** us-west-2 is promoted, and then us-east-1. At 200 s, us-west-2 still accepts writes, and acts as the primary. */
const group = 'ldgnf-sessions';
const replaced = [
  ...calm(),
  ...promoted(10),
  put(15, west, published(2, west), { by: 'people' }),
  ...promoted(30, east),
];
const link = { a: east, b: west, path: 'all' };
const blip = [fault(198, 'cut', link), fault(199, 'mend', link)];
const reads = (to: string, answer: object): Entry =>
  called(198.5, 'elasticache:DescribeGlobalReplicationGroups', {
    to,
    input: { GlobalReplicationGroupId: group },
    ...answer,
  });
const staleView = reads(west, { primaries: [west] });
const missed = reads(east, { outcome: 'Unreachable' });
const demoted = effect(40, 'elasticache:demoted', { group, cluster: 'sessions-usw2' });
const adopts = incident(200, { intent: intent(3, { kind: 'adopt', from: west }) }, { by: 'Reconcile' });
const copies = put(200, east, published(2, west));

testNonViolations([
  ['N14', 'an adoption behind a flapping link', [...replaced, ...blip, staleView, missed, adopts]],
  ['N15', 'a copy that a stale API confirms behind a flapping link', [...replaced, ...blip, staleView, copies]],
]);

const notPrimary = 'us-west-2 was not the actual primary';

testViolations([
  [
    'N14',
    'an adoption although the true primary answered',
    [...replaced, ...blip, staleView, reads(east, { primaries: [east] }), adopts],
    'us-east-1 was the primary',
  ],
  ['N15', 'a copy while the link is sound', [...replaced, staleView, copies], notPrimary],
  ['N15', 'a copy that the API denies', [...replaced, ...blip, reads(west, { primaries: [east] }), copies], notPrimary],
  ['N15', 'a copy of a demoted primary', [...replaced, ...blip, staleView, demoted, copies], notPrimary],
]);
