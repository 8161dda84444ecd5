import { bounds } from './bounds.ts';
import type { Checker, RunRecord } from './checker.ts';
import { formatRunTime } from './reading/entries.ts';
import { type IncidentChange, listIncidentChanges } from './reading/journal.ts';
import { wasReplacementUndetectable } from './reading/replaced-primary.ts';
import { listRolesDuring, wasAheadOfApi } from './reading/roles.ts';
import { getWritableSince, hasPassedTestWrites } from './reading/writes.ts';

const findUnmetCondition = (
  record: RunRecord,
  { at, region, datastore, after }: IncidentChange,
): string | undefined => {
  const since = getWritableSince(record, { region, datastore, at });
  if (since === undefined) return `the cluster in ${region} was not accepting writes`;
  const window = { from: at - bounds.evidence, to: at };
  const isPrimary = listRolesDuring(record, datastore, window).some(
    ({ primary, separated }) => primary === region || separated.has(region),
  );
  // Such a run does not promote anything. N31 checks its epoch.
  const isRepublication =
    after.intent?.kind === 'adopt' && wasReplacementUndetectable(record, { at, region, datastore });
  if (!isPrimary && !isRepublication && !wasAheadOfApi(record, { datastore, region }, window))
    return `${region} was not PRIMARY`;
  const hasTestWrites = hasPassedTestWrites(record, { region, datastore }, { from: since, to: at });
  return hasTestWrites
    ? undefined
    : `not every shard had accepted a test write since the cluster became writable (${formatRunTime(record, since)})`;
};

export const n13: Checker = {
  id: 'N13',
  guarantee:
    "A promotion is complete only when every shard has accepted a test write and ElastiCache reports the new PRIMARY. With two members, the test writes are enough while the Global Datastore is still `modifying` after this Region's promotion call.",
  check: (record) =>
    listIncidentChanges(record).flatMap((change) => {
      const { at, region, datastore, before, after, entry } = change;
      const isNewlyVerified =
        after.intent?.verifiedAt !== undefined && after.intent.verifiedAt !== before.intent?.verifiedAt;
      const problem = isNewlyVerified ? findUnmetCondition(record, change) : undefined;
      const message = `the promotion of ${datastore} in ${region} was recorded as complete at ${formatRunTime(record, at)} although ${problem}`;
      return problem === undefined ? [] : [{ id: 'N13', at, message, entries: [entry] }];
    }),
};
