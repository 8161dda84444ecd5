import { gdfMoveCommand } from '../../../functions/paging/pages/cluster-commands.ts';
import { pluralise } from '../../../report/format.ts';
import { formatForTerminal, type PrintOptions } from '../../output/format-advice.ts';
import { gdf } from '../../output/programs.ts';
import { availabilityLabels, availabilityStyles, type Line, type Piece, table } from '../../output/text.ts';
import { type FinalState, isEvacuated } from './final-state.ts';
import { describeRunResult, type EvacuationRunResult } from './move-all.ts';
import { type EvacuationRequest, formatEvacuateCommand } from './request.ts';

/** The final location of each datastore and the result of its run. */
export interface EvacuationResult {
  readonly finalStates: readonly FinalState[];
  readonly results: ReadonlyMap<string, EvacuationRunResult>;
}

/** Formats the final table, the next steps and the summary. Pure. */
export const formatEvacuationResult = (
  result: EvacuationResult,
  request: EvacuationRequest,
  session: PrintOptions,
): readonly Line[] => {
  const { finalStates, results: runResults } = result;
  const rows = finalStates.map((finalState): readonly Piece[] => [
    finalState.name,
    { text: finalState.primaries.join(' or ') || 'not read', style: finalState.hasLeft ? undefined : 'bad' },
    formatClientsCell(finalState),
    describeRunResult(runResults.get(finalState.name)),
  ]);
  const movedCount = finalStates.filter(({ hasLeft }) => hasLeft).length;
  const unavailableDatastores = finalStates.filter(({ clients }) => clients.state !== 'served').map(({ name }) => name);
  const restartingNames = finalStates.flatMap(({ name, isRestarting }) => (isRestarting ? name : []));
  const warnings = [
    ...(unavailableDatastores.length > 0 ? [`Check the clients of ${unavailableDatastores.join(', ')}.`] : []),
    ...(restartingNames.length > 0
      ? [
          `Some ECS services of ${restartingNames.join(', ')} have not picked up the new endpoint yet. To watch them: ${gdf} status --watch${session.flags}`,
        ]
      : []),
  ];
  const clients = warnings.join(' ') || 'Their clients can write.';
  return [
    ...table(['DATASTORE', 'PRIMARY', 'CLIENTS', 'RUN'], rows),
    ...listNextSteps(result, request, session).flatMap(([purpose, command]) => ['', `${purpose}:`, `  ${command}`]),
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
  session: PrintOptions,
): (readonly [string, string])[] => {
  const [{ from }, { flags }] = [request, session];
  const unmovedResults = finalStates.filter(({ hasLeft }) => !hasLeft).map(({ name }) => runResults.get(name));
  const unavailableDatastore = finalStates.find(({ clients }) => clients.state !== 'served');
  const movedNames = finalStates.flatMap(({ name, hasLeft }) => (hasLeft && runResults.has(name) ? name : []));
  const lines: (readonly [string, string] | false | undefined)[] = [
    unmovedResults.some((runResult) => runResult?.kind === 'skipped' && runResult.isAsking) && [
      'To respond to the approval requests',
      `${gdf} approve --all${flags}`,
    ],
    unavailableDatastore && [
      `For next steps for the clients of ${unavailableDatastore.name}`,
      `${gdf} status ${unavailableDatastore.name}${flags}`,
    ],
    unmovedResults.length > 0 && ['To retry the remaining datastores', formatEvacuateCommand(request, flags)],
    movedNames.length > 0 && [
      `To move back after ${from} has rejoined as a secondary`,
      formatForTerminal(session, gdfMoveCommand(movedNames, { region: from, dryRun: true })),
    ],
  ];
  return lines.flatMap((line) => (line ? [line] : []));
};
