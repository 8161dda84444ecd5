import { bounds } from './bounds.ts';
import type { Checker, RunRecord } from './checker.ts';
import { formatRunTime } from './reading/entries.ts';
import { getRolesAt, listSeparations, type Separation } from './reading/roles.ts';
import { listTrueStatesDuring } from './reading/true-state.ts';

/**
 * Whether the primary was healthy: it accepts writes, and the Region could reach it or received its data throughout the
 * evidence window.
 */
const isPrimaryHealthy = (
  record: RunRecord,
  { at, region, datastoreEntry: { name } }: Separation,
  primary: string,
): boolean => {
  const trueStates = listTrueStatesDuring(record, { from: at - bounds.evidence, to: at });
  return (
    getRolesAt(record, name, at).acceptsWrites.has(primary) &&
    (trueStates.every(({ isServing, canReach }) => isServing(primary, name) && canReach(region, primary, 'cache')) ||
      trueStates.every(({ replicates }) => replicates(primary, region, name)))
  );
};

const findProblems = (record: RunRecord, separation: Separation): readonly string[] => {
  const { at, region, datastoreEntry, run } = separation;
  const { primary } = getRolesAt(record, datastoreEntry.name, at);
  const approvedAt = run?.separationApprovedAt;
  return [
    ...(datastoreEntry.datastore.policy.separation === 'approve' ? [] : ['the policy does not allow it']),
    ...(approvedAt !== undefined && approvedAt <= at ? [] : ['nobody had approved it']),
    ...(primary !== undefined && primary !== region && isPrimaryHealthy(record, separation, primary)
      ? [`${primary}, the primary, was reachable and accepting writes`]
      : []),
  ];
};

export const n25: Checker = {
  id: 'N25',
  guarantee:
    'A cluster is removed from its Global Datastore only if the policy allows it, an approver has approved that specific action, and the primary shows no sign of life.',
  check: (record) =>
    listSeparations(record).flatMap((separation) => {
      const { at, region, datastoreEntry, entry } = separation;
      const problems = findProblems(record, separation);
      const message = `${region} was separated from the other members of ${datastoreEntry.name} at ${formatRunTime(record, at)} although ${problems.join(', and ')}`;
      return problems.length > 0 ? [{ id: 'N25', at, message, entries: [entry] }] : [];
    }),
};
