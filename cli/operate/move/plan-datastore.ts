import { moveAnywayLabel } from '../../../functions/paging/pages/run-advice.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { withFullStop } from '../../../functions/shared/sentence.ts';
import type { NamedDatastore } from '../../config/datastores.ts';
import { assertValidCredentials } from '../../output/failure.ts';
import { describeRunningGameDay, readGameDay } from '../../runs/running-game-day.ts';
import { listReportedPrimaries, readDatastoreState } from '../failover/datastore-state.ts';
import { type PromotionPlan, planPromotion } from '../failover/plan-promotion.ts';
import {
  formatCause,
  type GroupMove,
  type MoveRow,
  statusSuggestion,
  toBlockedRow,
  toUnchangedRow,
} from './move-row.ts';
import { isPublishedIn } from './read-endpoints.ts';
import { buildRetryCommand, type MoveRequest } from './request.ts';
import { buildSwitchoverInput } from './switch-over.ts';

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
  if (ownRun)
    return {
      ...identity,
      outcome: 'planned',
      ok: true,
      summary: 'already moving',
      switchover: { execution: ownRun.execution },
    };
  const plan = await planPromotion(session, { to: region, request: buildSwitchoverInput(request, identity) });
  return toRow(identity, { plan, request });
};

const toRow = (
  identity: Pick<MoveRow, 'name' | 'kind' | 'from'>,
  { plan, request }: { readonly plan: PromotionPlan; readonly request: MoveRequest },
): MoveRow => {
  switch (plan.step) {
    case 'fail':
      return toBlockedRow(identity, formatCause(plan.failure));
    case 'start':
      return {
        ...identity,
        outcome: 'planned',
        ok: true,
        summary: 'passed',
        switchover: {},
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
