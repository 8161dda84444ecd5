import { bounds } from './bounds.ts';
import type { Checker, RunRecord } from './checker.ts';
import { formatRunTime } from './reading/entries.ts';
import { listSeparations, rolesAt, type Separation } from './reading/roles.ts';
import { trueStatesDuring } from './reading/true-state.ts';

/**
 * Whether the primary was healthy: it accepts writes, and the Region could reach it or received its data throughout the
 * evidence window.
 */
const isAlive = (record: RunRecord, { at, region, named: { name } }: Separation, primary: string): boolean => {
  const trueState = trueStatesDuring(record, { from: at - bounds.evidence, to: at });
  return (
    rolesAt(record, name, at).acceptsWrites.has(primary) &&
    (trueState.every(({ serves, reaches }) => serves(primary, name) && reaches(region, primary, 'cache')) ||
      trueState.every(({ replicates }) => replicates(primary, region, name)))
  );
};

const findProblems = (record: RunRecord, separation: Separation): readonly string[] => {
  const { at, region, named, run } = separation;
  const { primary } = rolesAt(record, named.name, at);
  const approvedAt = run?.separationApprovedAt;
  return [
    ...(named.datastore.policy.separation === 'approve' ? [] : ['the policy does not allow it']),
    ...(approvedAt !== undefined && approvedAt <= at ? [] : ['nobody had approved it']),
    ...(primary !== undefined && primary !== region && isAlive(record, separation, primary)
      ? [`${primary}, the primary, was reachable and accepting writes`]
      : []),
  ];
};

export const n25: Checker = {
  id: 'N25',
  promise:
    'A cluster is removed from its Global Datastore only if the policy allows it, an approver has approved that specific action, and the primary shows no sign of life.',
  check: (record) =>
    listSeparations(record).flatMap((separation) => {
      const { at, region, named, entry } = separation;
      const problems = findProblems(record, separation);
      const what = `${region} was separated from the other members of ${named.name} at ${formatRunTime(record, at)} although ${problems.join(', and ')}`;
      return problems.length > 0 ? [{ id: 'N25', at, what, entries: [entry] }] : [];
    }),
};
