import type { Outcome } from '../../functions/contract/execution.ts';
import { toMoveAnyway } from '../../functions/paging/pages/run-advice.ts';
import { durationOf, timeOf } from '../../functions/shared/time.ts';
import { counted } from '../../report/format.ts';
import { gdf } from '../programs.ts';
import { secondsText } from '../runs/step-lines.ts';
import { availabilityStyles, canWrite, hang, type Line, type Piece, table } from '../text.ts';
import { type Arrival, hasArrived } from './arrival.ts';
import { type Ending, isFlawless } from './ending.ts';
import type { Progress } from './move-all.ts';
import { commandOf, type Order } from './order.ts';

/** Formats a progress event, without the datastore name. Pure. */
export const progressPieces = (progress: Progress, order: Order, flags: string): readonly Piece[] => [
  { text: (progress.kind === 'steps' ? secondsText(progress.seconds) : '').padEnd(9), style: 'dim' },
  hang,
  progressText(progress, order, flags),
];

const progressText = (progress: Progress, order: Order, flags: string): Piece => {
  switch (progress.kind) {
    case 'starts':
      return { text: `starting in ${progress.to}`, style: 'dim' };
    case 'follows':
      return { text: `another run is in progress in ${progress.to}; waiting for it to finish`, style: 'dim' };
    case 'asks':
      return { text: `waiting for approval; in another terminal, run: ${gdf} approve --all${flags}`, style: 'strong' };
    case 'steps':
      return progress.detail;
    case 'ends':
      return { text: endingText(progress.ending, order), style: isFlawless(progress.ending) ? 'good' : 'warn' };
  }
};

const endingText = (ending: Ending | undefined, order: Order): string => {
  switch (ending?.kind) {
    case undefined:
      return 'not started';
    case 'ended':
      return [outcomeText(ending.outcome, order), ...ending.outcome.degraded].join('; ');
    case 'failed':
      return `failed: ${ending.failure}`;
    case 'unknown':
      return `unknown: ${ending.failure}`;
    case 'skipped':
      return ending.isAsking ? 'skipped: another run requested approval' : 'skipped: another run was in progress';
  }
};

const outcomeText = ({ outcome, reason, rtoMs, rpoBoundMs, recoveryPoint }: Outcome, { failover }: Order): string => {
  if (outcome === 'lossless') return `lossless${rtoMs === undefined ? '' : `; writes paused for ${durationOf(rtoMs)}`}`;
  if (!failover && recoveryPoint !== undefined)
    return `${outcome}: ${reason}; writes to the old primary since ${timeOf(recoveryPoint)} may be lost`;
  if (outcome !== 'lossy' || !failover) return `${outcome}: ${reason}`;
  return rpoBoundMs === undefined
    ? 'lossy: the number of lost writes is unknown'
    : `lossy: about ${durationOf(rpoBoundMs)} of writes may be lost`;
};

/** The final location of each datastore and the result of its run. */
export interface Result {
  readonly arrivals: readonly Arrival[];
  readonly endings: ReadonlyMap<string, Ending>;
}

/** Formats the final table, the next steps and the summary. Pure. */
export const resultLines = (result: Result, order: Order, flags: string): readonly Line[] => {
  const { arrivals, endings } = result;
  const rows = arrivals.map((arrival): readonly Piece[] => [
    arrival.name,
    { text: arrival.primaries.join(' or ') || 'not read', style: arrival.hasLeft ? undefined : 'bad' },
    clientsOf(arrival),
    endingText(endings.get(arrival.name), order),
  ]);
  const gone = arrivals.filter(({ hasLeft }) => hasLeft).length;
  const troubled = arrivals.filter(({ clients }) => clients.state !== 'served').map(({ name }) => name);
  const restarting = arrivals.flatMap(({ name, isRestarting }) => (isRestarting ? name : []));
  const open = [
    ...(troubled.length > 0 ? [`Check the clients of ${troubled.join(', ')}.`] : []),
    ...(restarting.length > 0
      ? [
          `Some ECS services of ${restarting.join(', ')} have not picked up the new endpoint yet. To watch them: ${gdf} status --watch${flags}`,
        ]
      : []),
  ];
  const clients = open.join(' ') || 'Their clients can write.';
  return [
    ...table(['DATASTORE', 'PRIMARY', 'CLIENTS', 'RUN'], rows),
    ...nextLines(result, order, flags).flatMap(([why, command]) => ['', `${why}:`, `  ${command}`]),
    '',
    {
      text: `${gone} of ${counted(arrivals.length, 'datastore')} left ${order.from}. ${clients}`,
      style: arrivals.every(hasArrived) ? 'good' : 'bad',
    },
  ];
};

const clientsOf = ({ clients: { state }, byParameter, byRecord }: Arrival): Piece => ({
  text:
    byParameter === 'served' && byRecord !== undefined
      ? `parameter: ${canWrite[byParameter]}; DNS: ${canWrite[byRecord]}`
      : canWrite[state],
  style: availabilityStyles[state],
});

const nextLines = ({ arrivals, endings }: Result, order: Order, flags: string): (readonly [string, string])[] => {
  const { from } = order;
  const staying = arrivals.filter(({ hasLeft }) => !hasLeft).map(({ name }) => endings.get(name));
  const troubled = arrivals.find(({ clients }) => clients.state !== 'served');
  const moved = arrivals.filter(({ name, hasLeft }) => hasLeft && endings.has(name));
  const homeward = Map.groupBy(moved, ({ primaries }) => primaries.join());
  const lines: (readonly [string, string] | false | undefined)[] = [
    staying.some((ending) => ending?.kind === 'skipped' && ending.isAsking) && [
      'To respond to the approval requests',
      `${gdf} approve --all${flags}`,
    ],
    troubled && [`For next steps for the clients of ${troubled.name}`, `${gdf} status ${troubled.name}${flags}`],
    staying.length > 0 && [
      order.failover
        ? 'To retry the remaining datastores'
        : 'To move the remaining datastores after you know why the evacuation stopped',
      commandOf(order, flags),
    ],
    staying.some((ending) => ending?.kind === 'ended' && ending.outcome.overrideWith?.allowStaleDns) && [
      toMoveAnyway,
      commandOf({ ...order, allowStaleDns: true }, flags),
    ],
    ...[...homeward].map(([now, these]): readonly [string, string] => [
      `To move back${order.failover ? ` after ${from} has rejoined as a secondary` : ' later'}`,
      commandOf({ from: now, names: these.map(({ name }) => name), region: from }, flags),
    ]),
  ];
  return lines.flatMap((line) => (line ? [line] : []));
};
