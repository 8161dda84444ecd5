import { expect } from '@jest/globals';
import type { Intent, ReconcileMemory } from '../../functions/contract/journal.ts';
import { assessObservation } from '../../functions/health/assess-observation.ts';
import type { PlanInput, ReconcileAction } from '../../functions/reconcile/action.ts';
import { planReconcile } from '../../functions/reconcile/plan.ts';
import { findHighestEpoch } from '../../functions/shared/epoch.ts';
import type { Observation } from '../../functions/state/observation.ts';
import type { CallResult, GroupView } from '../../functions/views.ts';
import { answered, failed, primaryLost, recordOf, shardLook, touchAnswer } from './readings.ts';
import { east, groupView, instant, memberView, now, west } from './sessions.ts';

type Published = ReturnType<typeof recordOf> | 'none' | 'dark';
const lookAt = (value: Published) =>
  value === 'dark' ? failed('dark') : answered(value === 'none' ? undefined : value);
export const writing = (wrote: boolean) =>
  answered(touchAnswer({ local: { reach: 'alive', shards: [shardLook({ role: 'master', wrote })] } }));

export interface Facts {
  readonly localRegion?: string;
  /** The Global Datastore as this Region sees it, and as the other Region sees it. */
  readonly own?: CallResult<GroupView>;
  readonly other?: CallResult<GroupView>;
  readonly mine?: Published;
  readonly theirs?: Published;
  readonly rest?: Partial<Observation>;
}
/** A successful reading of the Global Datastore that reports this primary. */
export const seen = (primary: string) => answered(groupView(primary));

/** The journal's epoch: the highest one that this Region itself has published. */
const journaled = (localRegion: string, published: readonly Published[]) => {
  const own = published.flatMap((record) =>
    typeof record === 'object' && record.primaryRegion === localRegion && !record.byHand ? [record.epoch] : [],
  );
  const epoch = findHighestEpoch(own);
  return epoch && { epoch };
};

/** Both Regions are healthy. us-east-1 is the primary, and published at epoch 1 in both. */
export const observation = ({
  localRegion = west,
  own = seen(east),
  other = seen(east),
  mine = recordOf(east, 1),
  theirs = recordOf(east, 1),
  rest,
}: Facts = {}): Observation => {
  const there = localRegion === west ? east : west;
  return primaryLost({
    localRegion,
    groups: new Map([
      [there, other],
      [localRegion, own],
    ]),
    published: new Map([
      [there, lookAt(theirs)],
      [localRegion, lookAt(mine)],
    ]),
    member: answered(memberView(localRegion, 'PRIMARY')),
    touchResult: writing(true),
    recordEpoch: answered(undefined),
    incident: { datastore: 'sessions', ...journaled(localRegion, [mine, theirs]) },
    ...rest,
  });
};
/** Returns the action that `Reconcile` takes for these facts. */
export const step = (facts: Facts = {}, standing: Partial<PlanInput> = {}): ReconcileAction => {
  const look = observation(facts);
  return planReconcile({
    observation: look,
    assessment: assessObservation(look, standing.state),
    owner: 'unknown',
    intentOwner: 'unknown',
    state: undefined,
    ...standing,
  });
};
export const held = (reason: string) => expect.objectContaining({ kind: 'hold', reason });
export const memory = (counter: number | undefined, sawItselfSecondary = true): ReconcileMemory => ({
  datastore: 'sessions',
  sawItselfSecondary,
  ...(counter !== undefined && { secondaryAtEpoch: { counter, region: east } }),
  attempts: 0,
});
export const intent = (counter: number, parts: Partial<Intent> = {}): Intent => ({
  epoch: { counter, region: west },
  owner: 'run-1',
  from: east,
  to: west,
  calledAt: instant(now),
  kind: 'promote',
  replaces: [],
  ...parts,
});
export const noted = (it: Intent) => ({ incident: { datastore: 'sessions', intent: it, epoch: it.epoch } });
export const promoted = { own: seen(west), other: failed('dark'), theirs: 'dark' as const };
