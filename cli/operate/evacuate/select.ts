import type { Region } from '../../../functions/contract/region.ts';
import type { ActiveRun } from '../../runs/active-run.ts';
import { type DatastoreState, listReportedPrimaries } from '../failover/datastore-state.ts';
import type { EvacuationRequest } from './request.ts';

/** Whether the primary is known to be in a Region other than `from`. Pure. */
export const hasLeft = (from: Region, primaries: readonly Region[]): boolean =>
  primaries.length > 0 && !primaries.includes(from);

/**
 * Selects the specified datastores, in the given order. By default, selects all datastores that may be in `from`, are
 * moving out of it, or are in `returningNames`. Pure.
 */
export const selectDatastoresToMove = (
  states: readonly DatastoreState[],
  { from, names }: EvacuationRequest,
  returningNames: readonly string[] = [],
): readonly DatastoreState[] =>
  names.length > 0
    ? [...new Set(names)].flatMap((requestedName) => states.filter(({ name }) => name === requestedName))
    : states.filter(
        ({ name, groups, runs }) =>
          returningNames.includes(name) ||
          !hasLeft(from, listReportedPrimaries(groups.values())) ||
          runs.some(({ movesFrom }) => movesFrom === from),
      );

/**
 * Finds a run that a new run in `to` must not preempt. A manual run takes the lock from a run that is waiting for
 * evidence or approval. That is appropriate only if it overrides the guard that is blocking the waiting run. Pure.
 */
export const findBlockingRun = (
  runs: readonly ActiveRun[],
  { to, override }: { readonly to: Region | undefined } & Pick<EvacuationRequest, 'override'>,
): ActiveRun | undefined =>
  runs.find(({ state }) => state === 'works') ??
  runs.find(({ state }) => state === 'asks') ??
  runs.find(({ region }) => region === to && override === undefined);

/** Lists the datastores that are not moving and whose only standby is in `from`. Pure. */
export const listDatastoresLosingStandby = (states: readonly DatastoreState[], from: Region): readonly string[] =>
  states
    .filter(({ groups }) => hasLeft(from, listReportedPrimaries(groups.values())))
    .filter(({ datastore }) => Object.keys(datastore.replicationGroups).length === 2)
    .map(({ name }) => name);
