import type { Outcome } from '../../../functions/contract/execution.ts';
import { moveAnywayLabel } from '../../../functions/paging/pages/run-advice.ts';
import { formatDuration, formatTime } from '../../../functions/shared/time.ts';
import { pluralise } from '../../../report/format.ts';
import { gdf } from '../../output/programs.ts';
import { availabilityLabels, availabilityStyles, hang, type Line, type Piece, table } from '../../output/text.ts';
import { formatElapsedSeconds } from '../../runs/step-lines.ts';
import { type FinalState, isEvacuated } from './final-state.ts';
import type { Progress } from './move-all.ts';
import { type EvacuationRequest, formatEvacuateCommand } from './request.ts';
import { type EvacuationRunResult, isCleanSwitchover } from './run-result.ts';

/** Formats a progress event, without the datastore name. Pure. */
export const formatProgress = (progress: Progress, request: EvacuationRequest, flags: string): readonly Piece[] => [
  { text: (progress.kind === 'steps' ? formatElapsedSeconds(progress.seconds) : '').padEnd(9), style: 'dim' },
  hang,
  formatProgressDetail(progress, request, flags),
];

export const formatProgressDetail = (progress: Progress, request: EvacuationRequest, flags: string): Piece => {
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
        text: describeRunResult(progress.result, request),
        style: isCleanSwitchover(progress.result) ? 'good' : 'warn',
      };
  }
};

export const describeRunResult = (runResult: EvacuationRunResult | undefined, request: EvacuationRequest): string => {
  switch (runResult?.kind) {
    case undefined:
      return 'not started';
    case 'ended':
      return [formatEvacuationOutcome(runResult.outcome, request), ...runResult.outcome.degraded].join('; ');
    case 'failed':
      return `failed: ${runResult.failure}`;
    case 'unknown':
      return `unknown: ${runResult.failure}`;
    case 'skipped':
      return runResult.isAsking ? 'skipped: another run requested approval' : 'skipped: another run was in progress';
  }
};

const formatEvacuationOutcome = (
  { outcome, reason, rtoMs, rpoBoundMs, recoveryPoint }: Outcome,
  { failover }: EvacuationRequest,
): string => {
  if (outcome === 'lossless')
    return `lossless${rtoMs === undefined ? '' : `; the cache paused writes for ${formatDuration(rtoMs)}`}`;
  if (!failover && recoveryPoint !== undefined)
    return `${outcome}: ${reason}; writes to the old primary since ${formatTime(recoveryPoint)} may be lost`;
  if (outcome !== 'lossy' || !failover) return `${outcome}: ${reason}`;
  return rpoBoundMs === undefined
    ? 'lossy: the number of lost writes is unknown'
    : `lossy: about ${formatDuration(rpoBoundMs)} of writes may be lost`;
};

/** The final location of each datastore and the result of its run. */
export interface EvacuationResult {
  readonly finalStates: readonly FinalState[];
  readonly results: ReadonlyMap<string, EvacuationRunResult>;
}

/** Formats the final table, the next steps and the summary. Pure. */
export const formatEvacuationResult = (
  result: EvacuationResult,
  request: EvacuationRequest,
  flags: string,
): readonly Line[] => {
  const { finalStates, results: runResults } = result;
  const rows = finalStates.map((finalState): readonly Piece[] => [
    finalState.name,
    { text: finalState.primaries.join(' or ') || 'not read', style: finalState.hasLeft ? undefined : 'bad' },
    formatClientsCell(finalState),
    describeRunResult(runResults.get(finalState.name), request),
  ]);
  const movedCount = finalStates.filter(({ hasLeft }) => hasLeft).length;
  const unavailableDatastores = finalStates.filter(({ clients }) => clients.state !== 'served').map(({ name }) => name);
  const restartingNames = finalStates.flatMap(({ name, isRestarting }) => (isRestarting ? name : []));
  const warnings = [
    ...(unavailableDatastores.length > 0 ? [`Check the clients of ${unavailableDatastores.join(', ')}.`] : []),
    ...(restartingNames.length > 0
      ? [
          `Some ECS services of ${restartingNames.join(', ')} have not picked up the new endpoint yet. To watch them: ${gdf} status --watch${flags}`,
        ]
      : []),
  ];
  const clients = warnings.join(' ') || 'Their clients can write.';
  return [
    ...table(['DATASTORE', 'PRIMARY', 'CLIENTS', 'RUN'], rows),
    ...listNextSteps(result, request, flags).flatMap(([purpose, command]) => ['', `${purpose}:`, `  ${command}`]),
    '',
    {
      text: `${movedCount} of ${pluralise(finalStates.length, 'datastore')} left ${request.from}. ${clients}`,
      style: finalStates.every(isEvacuated) ? 'good' : 'bad',
    },
  ];
};

const formatClientsCell = ({ clients: { state }, byParameter, byRecord, isRestarting }: FinalState): Piece => {
  if (state === 'served' && isRestarting) return { text: 'waiting for ECS services', style: 'warn' };
  const text =
    byParameter === 'served' && byRecord !== undefined
      ? `parameter: ${isRestarting ? 'waiting for ECS services' : availabilityLabels[byParameter]}; DNS: ${availabilityLabels[byRecord]}`
      : availabilityLabels[state];
  return { text, style: availabilityStyles[state] };
};

const listNextSteps = (
  { finalStates, results: runResults }: EvacuationResult,
  request: EvacuationRequest,
  flags: string,
): (readonly [string, string])[] => {
  const { from } = request;
  const unmovedResults = finalStates.filter(({ hasLeft }) => !hasLeft).map(({ name }) => runResults.get(name));
  const unavailableDatastore = finalStates.find(({ clients }) => clients.state !== 'served');
  const movedStates = finalStates.filter(({ name, hasLeft }) => hasLeft && runResults.has(name));
  const byCurrentRegion = Map.groupBy(movedStates, ({ primaries }) => primaries.join());
  const lines: (readonly [string, string] | false | undefined)[] = [
    unmovedResults.some((runResult) => runResult?.kind === 'skipped' && runResult.isAsking) && [
      'To respond to the approval requests',
      `${gdf} approve --all${flags}`,
    ],
    unavailableDatastore && [
      `For next steps for the clients of ${unavailableDatastore.name}`,
      `${gdf} status ${unavailableDatastore.name}${flags}`,
    ],
    unmovedResults.length > 0 && [
      request.failover
        ? 'To retry the remaining datastores'
        : 'To move the remaining datastores after you know why the evacuation stopped',
      formatEvacuateCommand(request, flags),
    ],
    unmovedResults.some(
      (runResult) => runResult?.kind === 'ended' && runResult.outcome.overrideWith?.allowStaleDns,
    ) && [moveAnywayLabel, formatEvacuateCommand({ ...request, allowStaleDns: true }, flags)],
    ...[...byCurrentRegion].map(([currentRegion, group]): readonly [string, string] => [
      `To move back${request.failover ? ` after ${from} has rejoined as a secondary` : ' later'}`,
      formatEvacuateCommand({ from: currentRegion, names: group.map(({ name }) => name), region: from }, flags),
    ]),
  ];
  return lines.flatMap((line) => (line ? [line] : []));
};
