import type { Region } from '../../functions/contract/region.ts';
import type { CallResult, GroupView } from '../../functions/ports.ts';
import type { Subject } from '../../functions/state/observation.ts';
import { primaryIn } from '../../functions/state/roles.ts';
import type { Order } from './order.ts';

/** A run that holds the claim of a datastore, and has not ended. */
export interface OpenRun {
  readonly region: Region;
  readonly execution: string;
  /** `waits`: for evidence. `asks`: people. */
  readonly state: 'works' | 'waits' | 'asks';
  /** The Region from which it moves the primary, once it has called ElastiCache. */
  readonly movesFrom?: Region | undefined;
}

/** Where a datastore is, and who works on it. */
export interface DatastoreState extends Omit<Subject, 'here'> {
  /** The Global Datastore as each Region that was asked sees it. */
  readonly groups: ReadonlyMap<Region, CallResult<GroupView>>;
  readonly runs: readonly OpenRun[];
}

/** The Regions that any answer names as the primary: one, unless none answers or they disagree. Pure. */
export const primariesIn = (groups: Iterable<CallResult<GroupView>>): readonly Region[] => [
  ...new Set([...groups].flatMap((group) => primaryIn(group) ?? [])),
];

/** Whether the primary is known to be in another Region than `from`. Pure. */
export const hasLeft = (from: Region, primaries: readonly Region[]): boolean =>
  primaries.length > 0 && !primaries.includes(from);

/** The named datastores in their order. Otherwise all that may be in `from`, are on their way out, or are `returning`. Pure. */
export const chosenOf = (
  states: readonly DatastoreState[],
  { from, names }: Order,
  returning: readonly string[] = [],
): readonly DatastoreState[] =>
  names.length > 0
    ? [...new Set(names)].flatMap((named) => states.filter(({ name }) => name === named))
    : states.filter(
        ({ name, groups, runs }) =>
          returning.includes(name) ||
          !hasLeft(from, primariesIn(groups.values())) ||
          runs.some(({ movesFrom }) => movesFrom === from),
      );

/**
 * The run that a new one in `to` must not disturb. A manual run would take the claim from one that waits or asks. That
 * is right only if it overrides what the other one waits for. Pure.
 */
export const runInTheWay = (
  runs: readonly OpenRun[],
  { to, override }: { readonly to: Region | undefined } & Pick<Order, 'override'>,
): OpenRun | undefined =>
  runs.find(({ state }) => state === 'works') ??
  runs.find(({ state }) => state === 'asks') ??
  runs.find(({ region }) => region === to && override === undefined);

/** The datastores that stay where they are, and whose only standby is in `from`. Pure. */
export const losingTheirStandby = (states: readonly DatastoreState[], from: Region): readonly string[] =>
  states
    .filter(({ groups }) => hasLeft(from, primariesIn(groups.values())))
    .filter(({ datastore }) => Object.keys(datastore.replicationGroups).length === 2)
    .map(({ name }) => name);
