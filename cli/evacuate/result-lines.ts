import type { Outcome } from '../../functions/contract/execution.ts';
import { toMoveAnyway } from '../../functions/paging/pages/run-advice.ts';
import { formatDuration, formatTime } from '../../functions/shared/time.ts';
import { counted } from '../../report/format.ts';
import { gdf } from '../programs.ts';
import { secondsText } from '../runs/step-lines.ts';
import { availabilityStyles, canWrite, hang, type Line, type Piece, table } from '../text.ts';
import { type Arrival, hasArrived } from './arrival.ts';
import type { Progress } from './move-all.ts';
import { type EvacuationRequest, formatEvacuateCommand } from './request.ts';
import { type EvacuationRunResult, isCleanSwitchover } from './run-result.ts';

/** Formats a progress event, without the datastore name. Pure. */
export const progressPieces = (progress: Progress, request: EvacuationRequest, flags: string): readonly Piece[] => [
  { text: (progress.kind === 'steps' ? secondsText(progress.seconds) : '').padEnd(9), style: 'dim' },
  hang,
  progressText(progress, request, flags),
];

const progressText = (progress: Progress, request: EvacuationRequest, flags: string): Piece => {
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
      return {
        text: describeRunResult(progress.ending, request),
        style: isCleanSwitchover(progress.ending) ? 'good' : 'warn',
      };
  }
};

const describeRunResult = (runResult: EvacuationRunResult | undefined, request: EvacuationRequest): string => {
  switch (runResult?.kind) {
    case undefined:
      return 'not started';
    case 'ended':
      return [outcomeText(runResult.outcome, request), ...runResult.outcome.degraded].join('; ');
    case 'failed':
      return `failed: ${runResult.failure}`;
    case 'unknown':
      return `unknown: ${runResult.failure}`;
    case 'skipped':
      return runResult.isAsking ? 'skipped: another run requested approval' : 'skipped: another run was in progress';
  }
};

const outcomeText = (
  { outcome, reason, rtoMs, rpoBoundMs, recoveryPoint }: Outcome,
  { failover }: EvacuationRequest,
): string => {
  if (outcome === 'lossless')
    return `lossless${rtoMs === undefined ? '' : `; writes paused for ${formatDuration(rtoMs)}`}`;
  if (!failover && recoveryPoint !== undefined)
    return `${outcome}: ${reason}; writes to the old primary since ${formatTime(recoveryPoint)} may be lost`;
  if (outcome !== 'lossy' || !failover) return `${outcome}: ${reason}`;
  return rpoBoundMs === undefined
    ? 'lossy: the number of lost writes is unknown'
    : `lossy: about ${formatDuration(rpoBoundMs)} of writes may be lost`;
};

/** The final location of each datastore and the result of its run. */
export interface EvacuationResult {
  readonly arrivals: readonly Arrival[];
  readonly endings: ReadonlyMap<string, EvacuationRunResult>;
}

/** Formats the final table, the next steps and the summary. Pure. */
export const resultLines = (result: EvacuationResult, request: EvacuationRequest, flags: string): readonly Line[] => {
  const { arrivals, endings } = result;
  const rows = arrivals.map((arrival): readonly Piece[] => [
    arrival.name,
    { text: arrival.primaries.join(' or ') || 'not read', style: arrival.hasLeft ? undefined : 'bad' },
    clientsCell(arrival),
    describeRunResult(endings.get(arrival.name), request),
  ]);
  const movedCount = arrivals.filter(({ hasLeft }) => hasLeft).length;
  const unavailable = arrivals.filter(({ clients }) => clients.state !== 'served').map(({ name }) => name);
  const restarting = arrivals.flatMap(({ name, isRestarting }) => (isRestarting ? name : []));
  const warnings = [
    ...(unavailable.length > 0 ? [`Check the clients of ${unavailable.join(', ')}.`] : []),
    ...(restarting.length > 0
      ? [
          `Some ECS services of ${restarting.join(', ')} have not picked up the new endpoint yet. To watch them: ${gdf} status --watch${flags}`,
        ]
      : []),
  ];
  const clients = warnings.join(' ') || 'Their clients can write.';
  return [
    ...table(['DATASTORE', 'PRIMARY', 'CLIENTS', 'RUN'], rows),
    ...nextSteps(result, request, flags).flatMap(([purpose, command]) => ['', `${purpose}:`, `  ${command}`]),
    '',
    {
      text: `${movedCount} of ${counted(arrivals.length, 'datastore')} left ${request.from}. ${clients}`,
      style: arrivals.every(hasArrived) ? 'good' : 'bad',
    },
  ];
};

const clientsCell = ({ clients: { state }, byParameter, byRecord }: Arrival): Piece => ({
  text:
    byParameter === 'served' && byRecord !== undefined
      ? `parameter: ${canWrite[byParameter]}; DNS: ${canWrite[byRecord]}`
      : canWrite[state],
  style: availabilityStyles[state],
});

const nextSteps = (
  { arrivals, endings }: EvacuationResult,
  request: EvacuationRequest,
  flags: string,
): (readonly [string, string])[] => {
  const { from } = request;
  const staying = arrivals.filter(({ hasLeft }) => !hasLeft).map(({ name }) => endings.get(name));
  const unavailable = arrivals.find(({ clients }) => clients.state !== 'served');
  const moved = arrivals.filter(({ name, hasLeft }) => hasLeft && endings.has(name));
  const byCurrentRegion = Map.groupBy(moved, ({ primaries }) => primaries.join());
  const lines: (readonly [string, string] | false | undefined)[] = [
    staying.some((runResult) => runResult?.kind === 'skipped' && runResult.isAsking) && [
      'To respond to the approval requests',
      `${gdf} approve --all${flags}`,
    ],
    unavailable && [
      `For next steps for the clients of ${unavailable.name}`,
      `${gdf} status ${unavailable.name}${flags}`,
    ],
    staying.length > 0 && [
      request.failover
        ? 'To retry the remaining datastores'
        : 'To move the remaining datastores after you know why the evacuation stopped',
      formatEvacuateCommand(request, flags),
    ],
    staying.some((runResult) => runResult?.kind === 'ended' && runResult.outcome.overrideWith?.allowStaleDns) && [
      toMoveAnyway,
      formatEvacuateCommand({ ...request, allowStaleDns: true }, flags),
    ],
    ...[...byCurrentRegion].map(([currentRegion, group]): readonly [string, string] => [
      `To move back${request.failover ? ` after ${from} has rejoined as a secondary` : ' later'}`,
      formatEvacuateCommand({ from: currentRegion, names: group.map(({ name }) => name), region: from }, flags),
    ]),
  ];
  return lines.flatMap((line) => (line ? [line] : []));
};
