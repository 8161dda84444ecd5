import { formatRecoveryPoint } from '../../functions/paging/pages/lines.ts';
import type { AcknowledgedWrite } from '../../sandbox/checkers.ts';
import type { Entry } from '../../sandbox/history.ts';
import { printed } from '../support/printed.ts';
import {
  accepted,
  approved,
  arn,
  at,
  clusterIn,
  decided,
  east,
  effect,
  ended,
  fault,
  group,
  instant,
  page,
  promoted,
  started,
  west,
  without,
  witness,
} from './a-run.ts';
import { testNonViolations, testViolations } from './checker-cases.ts';

/** N7 and N29: the loss from a promotion is within the policy's limit and within what was reported to operators. */
const wrote = (seconds: number, more: Partial<AcknowledgedWrite> = {}): AcknowledgedWrite => ({
  datastore: 'sessions',
  at: at(seconds),
  from: east,
  acceptedBy: east,
  isPreserved: true,
  ...more,
});
const lost = (seconds: number, more: Partial<AcknowledgedWrite> = {}): AcknowledgedWrite =>
  wrote(seconds, { isPreserved: false, ...more });

/** The failover, with this recovery point in its output. */
const closed = (recoveryPoint: string): Entry[] => [
  ...without(({ name }) => name === 'SUCCEEDED'),
  ended(70, { outcome: 'lossy', recoveryPoint }),
];
const reportedRecoveryPoint = closed(instant(15));
const losslessly = [...without(({ name }) => name === 'SUCCEEDED'), ended(70, { outcome: 'lossless' })];
const flushed = (seconds: number, region: string): Entry => fault(seconds, 'redis:flushed', { region });
const restarted = (detail: object): Entry => fault(14.5, 'redis:restarted', { region: east, ...detail });

/**
 * The secondary gets no data after 10 s. The old primary serves until it is lost at 320 s. The promotion is at 365 s.
 */
const writes = [lost(10), wrote(300)];
const late = (
  verdict: string,
  { by: requestedBy = 'alarm', outcome = {}, override = [] as string[] } = {},
): Entry[] => [
  ...without(({ kind }) => kind === 'execution').map((entry) =>
    entry.at < at(20) ? entry : { ...entry, at: entry.at + 300_000 },
  ),
  started(361.1, { requestedBy, override }),
  decided(364, { confirmations: [{ by: 'clientView', verdict, outside: true, detail: '' }] }),
  ended(370, { outcome: 'lossy', ...outcome }),
];
const asked = (lossBoundMs: number | 'unknown', { name = 'sessions-1', point = 9 } = {}): Entry =>
  page(364.5, {
    message: [
      ...formatRecoveryPoint(west, at(point)).map(printed),
      `aws … --task-token 'AQ+/=' --task-output '${JSON.stringify({ action: 'promote', lossBoundMs })}'`,
      `Execution: ${arn(name)}`,
    ].join('\n'),
  });
const waived = (entries: Entry[]): Entry[] => approved(entries, ['LossAboveLimit'], 365);
const byAda = waived(late('down', { by: 'ada' }));
const finallyReported = (rpoBoundMs: number): Entry[] => waived(late('down', { by: 'ada', outcome: { rpoBoundMs } }));

/** 300 s of writes are lost. */
const lostAll = Array.from({ length: 11 }, (_, index) => lost(10 + 30 * index));

const despiteUnfit = late('down', { by: 'ada', override: ['TargetUnfit'] });
const emptiedStandby = fault(325, 'redis:restarted', { region: west });

testViolations([
  ['N29', 'an approval for less than is lost', [...byAda, asked(299_000)], 'but 300 s of writes', { writes: lostAll }],
  ['N26', 'a lost write of a lossless run', losslessly, 'a write from 67.0 s is missing', { writes: [lost(67)] }],
  [
    'N26',
    'a lost write after a flush',
    [...losslessly, flushed(10, east)],
    'from 14.0 s',
    { writes: [lost(9), lost(14)] },
  ],
  [
    'N7',
    'a lost write older than the recovery point',
    reportedRecoveryPoint,
    'a write from 14.9 s is missing',
    { writes: [lost(14.9)] },
  ],
  [
    'N7',
    'the same in the question',
    [...byAda, asked('unknown', { point: 11 })],
    'a write from 10.0 s is missing',
    { writes },
  ],
  ['N7', 'an automatic loss above the limit', late('down'), 'without the writes since 10.0 s', { writes }],
  ['N7', 'the same after a needless override', despiteUnfit, 'without the writes since 10.0 s', { writes }],
  ['N7', 'the same after an approval', approved(late('down'), [], 365), 'without the writes since 10.0 s', { writes }],
  [
    'N7',
    'such a loss without a client alarm',
    approved(late('unknown'), [], 365),
    '300.0 s of writes',
    { writes: lostAll },
  ],
  ['N7', 'a loss above the one in the question', [...byAda, asked(199_000)], 'at most 199.0 s', { writes }],
  ['N7', 'a loss above the one in the output', finallyReported(169_000), 'operators were told in the end', { writes }],
  [
    'N7',
    'the restart of another shard',
    [...reportedRecoveryPoint, restarted({ shards: [1] })],
    'from 14.0 s',
    { writes: [lost(14, { shard: 0 })] },
  ],
  [
    'N7',
    'the restart of another datastore',
    [...reportedRecoveryPoint, restarted({ datastore: 'carts' })],
    '14.0 s',
    { writes: [lost(14)] },
  ],
  [
    'N7',
    'a restart of the new primary before the call',
    [...reportedRecoveryPoint, restarted({ region: west })],
    '14.0 s',
    { writes: [lost(14)] },
  ],
]);

testNonViolations([
  ['N29', 'an approval for all that is lost', [...byAda, asked(300_000)], { writes: lostAll }],
  ['N29', 'an approval for an unknown loss', [...byAda, asked('unknown')], { writes: lostAll }],
  ['N29', 'a long time without writes', [...byAda, asked(100_000)], { writes: [lost(10), lost(300)] }],
  ['N26', 'a lossless run that lost nothing', losslessly, { writes: [wrote(67)] }],
  [
    'N26',
    'a new primary that restarted empty later',
    [...losslessly, fault(200, 'redis:restarted', { region: west })],
    { writes: [lost(14)] },
  ],
  ['N26', 'writes that the application flushed before', [...losslessly, flushed(15, east)], { writes: [lost(14)] }],
  [
    'N26',
    'a write that an earlier promotion lost before it was taken back',
    [...losslessly, effect(20, 'elasticache:writable', { region: east, group, cluster: clusterIn(east) })],
    { writes: [lost(14)] },
  ],
  ['N26', 'writes that it flushed later', [...losslessly, flushed(200, west)], { writes: [lost(14)] }],
  ['N26', 'a write whose answer crossed a flush', [...losslessly, flushed(13.98, east)], { writes: [lost(14)] }],
  ['N7', 'a lost write after the recovery point', reportedRecoveryPoint, { writes: [lost(15)] }],
  ['N7', 'a lost write of another datastore', reportedRecoveryPoint, { writes: [lost(14, { datastore: 'carts' })] }],
  ['N7', 'a node that restarted empty', [...reportedRecoveryPoint, restarted({})], { writes: [lost(14)] }],
  [
    'N7',
    'a shard that restarted empty',
    [...reportedRecoveryPoint, restarted({ shards: [1] })],
    { writes: [lost(14, { shard: 1 })] },
  ],
  [
    'N7',
    'a later promotion',
    [...reportedRecoveryPoint, accepted(200, { to: east }), ...promoted(201, east)],
    { writes: [lost(14)] },
  ],
  ['N7', 'the keys of an emptied standby, after an override', [...despiteUnfit, emptiedStandby], { writes: lostAll }],
  ['N7', 'a loss that an approver has waived', waived(late('unknown')), { writes: lostAll }],
  ['N7', 'client alarms that could not be read', late('unknown'), { writes }],
  ['N7', 'clients that no alarm shows', [...late('down'), fault(5, 'cut', { a: east, b: witness })], { writes }],
  ['N7', 'the loss in the question', [...byAda, asked(200_000)], { writes }],
  ['N7', 'the question of another run', [...byAda, asked(31_000, { name: 'sessions-0' })], { writes }],
  ['N7', 'the loss in the output', finallyReported(170_000), { writes }],
]);
