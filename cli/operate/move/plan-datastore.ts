import type { Region } from '../../../functions/contract/region.ts';
import { moveAnywayLabel } from '../../../functions/paging/pages/run-advice.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { withFullStop } from '../../../functions/shared/sentence.ts';
import type { NamedDatastore } from '../../config/datastores.ts';
import { assertValidCredentials } from '../../output/failure.ts';
import { describeRunningGameDay, readGameDay } from '../../runs/running-game-day.ts';
import { listReportedPrimaries } from '../evacuate/datastore-state.ts';
import { type Plan, planDatastoreMove } from '../evacuate/plan-move.ts';
import { readDatastoreState } from '../evacuate/read-state.ts';
import type { EvacuationRequest } from '../evacuate/request.ts';
import {
  formatCause,
  type GroupMove,
  type MoveRow,
  statusSuggestion,
  toBlockedRow,
  toUnchangedRow,
} from './move-row.ts';
import { isPublishedIn } from './read-endpoints.ts';
import { buildRetryCommand, getReason, type MoveRequest } from './request.ts';

/** Plans a datastore's switchover with a dry run. Does not change anything. */
export const planDatastore = async ({ session, request }: GroupMove, entry: NamedDatastore): Promise<MoveRow> => {
  const [[name], { region }] = [entry, request];
  const [state, gameDayResult, isPublished] = await Promise.all([
    readDatastoreState(session, entry),
    readGameDay(session, entry),
    isPublishedIn(session, { name, region }),
  ]);
  assertValidCredentials(session, state.groups);
  const primaries = listReportedPrimaries(state.groups.values());
  const ownRun = state.runs.find((run) => run.region === region && run.state === 'works');
  const from = primaries.find((primary) => primary !== region) ?? ownRun?.movesFrom ?? primaries[0];
  const identity = { name, kind: 'datastore', from } as const;

  const gameDay = valueOrUndefined(gameDayResult);
  if (gameDay) return toBlockedRow(identity, describeRunningGameDay(gameDay, Date.now()));
  const otherRun = state.runs.find((run) => run !== ownRun);
  if (otherRun)
    return toBlockedRow(
      identity,
      `A run is ${otherRun.state === 'asks' ? 'waiting for approval' : 'in progress'} in ${otherRun.region}.`,
    );
  if (from === undefined) return toBlockedRow(identity, 'No Region has reported its primary.');
  if (from === region)
    return isPublished
      ? toUnchangedRow(identity)
      : toBlockedRow(identity, `Its primary is in ${region}, but gdf cannot confirm that the parameter points to it.`);
  const plan = await planDatastoreMove(session, toEvacuation(request, from), { ...state, isReturning: false });
  return toRow(identity, { plan, request });
};

/** A switchover in a move is the same run as in an evacuation of the Region that the datastore leaves. */
export const toEvacuation = (request: MoveRequest, from: Region): EvacuationRequest => {
  const { region, allowStaleDns, by } = request;
  return { from, names: [], region, allowStaleDns, reason: getReason(request), by };
};

const toRow = (
  identity: Pick<MoveRow, 'name' | 'kind' | 'from'>,
  { plan, request }: { readonly plan: Plan; readonly request: MoveRequest },
): MoveRow => {
  const plannedRow = { ...identity, outcome: 'planned', ok: true } as const;
  switch (plan.step) {
    case 'none':
      return toUnchangedRow(identity);
    case 'fail':
      return toBlockedRow(identity, formatCause(plan.failure));
    case 'skip':
      return { ...plannedRow, summary: 'already moving', switchover: plan };
    case 'start':
      return {
        ...plannedRow,
        summary: 'passed',
        switchover: plan,
        ...(plan.staleDns !== undefined && { hasWarnings: true, notes: [withFullStop(plan.staleDns)] }),
      };
    case 'hold':
      return toBlockedRow(
        identity,
        plan.objections.map(({ guard, reason }) => withFullStop(`${guard}: ${reason}`)).join(' '),
        [
          plan.staleDns === undefined
            ? statusSuggestion
            : [moveAnywayLabel, buildRetryCommand({ ...request, allowStaleDns: true })],
        ],
      );
  }
};
