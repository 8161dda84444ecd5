import type { Entry } from '../../sandbox/history.ts';
import {
  accepted,
  at,
  blackout,
  cut,
  east,
  effect,
  entry,
  fault,
  group,
  incident,
  intent,
  promoted,
  west,
} from './a-run.ts';
import { testNonViolations, testViolations } from './checker-cases.ts';

/** N33: a pause that outlasts a run's own lease. */
const paused = (from: number, { seconds = 150, cluster = 'sessions-use1' } = {}): Entry[] => [
  entry(0, 'redis', 'SET'),
  entry(from, 'effect', 'redis:Paused', { region: east, cluster, role: 'master', shard: 0, until: at(from + seconds) }),
];
const replaced = [accepted(60), ...promoted(70)];
const successorDown = fault(100, 'redis:down', { region: west });
const switching = (seconds: number): Entry => incident(seconds, { intent: intent(2, { kind: 'switchover' }) });
const ofGroup = (name: string): Entry => effect(100, `elasticache:${name}`, { group, cluster: 'sessions-usw2' });
const noSuccessor = 'not about to discard its writes';

testViolations([
  ['N33', 'the only primary is paused', paused(300), noSuccessor],
  ['N33', 'a backed-up cache is paused', paused(300, { seconds: 5, cluster: 'catalog' }), 'not a Global Datastore'],
  ['N33', 'the lease is too long', [...replaced, ...paused(300, { seconds: 200 })], 'more than 150 s'],
  ['N33', "the successor's Region is lost", [...replaced, blackout(100, west), ...paused(300)], 'was not alive'],
  ['N33', "the successor's cache is down", [...replaced, successorDown, ...paused(300)], 'was not alive'],
  ['N33', 'the successor has separated', [...replaced, ofGroup('separated'), ...paused(300)], noSuccessor],
  ['N33', 'the promotion was dropped', [accepted(60), ofGroup('promotion-forgotten'), ...paused(300)], noSuccessor],
  ['N33', 'the old primary was promoted again', [...replaced, ...promoted(100, east), ...paused(300)], noSuccessor],
  ['N33', 'a switchover extends its pause early', [...paused(50), switching(55)], noSuccessor],
  ['N33', 'a switchover never made its call', [switching(55), ...paused(120)], noSuccessor],
  ['N33', 'automation is off', [...replaced, ...paused(300)], 'automation was off', { policy: { automation: 'off' } }],
]);

testNonViolations([
  ['N33', 'a run pauses the only primary for 15 s', paused(300, { seconds: 15 })],
  ['N33', 'a replaced primary is paused', [...replaced, ...paused(300)]],
  ['N33', 'the successor was lost during the pass', [...replaced, blackout(295, west), ...paused(300)]],
  ['N33', 'a partition hides all but the API of the successor', [...replaced, cut(90), successorDown, ...paused(300)]],
  ['N33', 'a switchover is about to make its call', [switching(55), ...paused(55.2)]],
  ['N33', 'a promotion is still in progress', [accepted(60), ...paused(300)]],
]);
