import { bounds } from './bounds.ts';
import type { Checker, RunRecord } from './checker.ts';
import { formatRunTime } from './reading/entries.ts';
import { type IncidentChange, incidentChanges } from './reading/journal.ts';
import { wasReplacementUndetectable } from './reading/replaced.ts';
import { rolesDuring, wasAheadOfApi } from './reading/roles.ts';
import { wasTouched, writableSince } from './reading/writes.ts';

const findUnmetCondition = (
  record: RunRecord,
  { at, region, datastore, after }: IncidentChange,
): string | undefined => {
  const since = writableSince(record, { region, datastore, at });
  if (since === undefined) return `the cluster in ${region} was not accepting writes`;
  const window = { from: at - bounds.evidence, to: at };
  const isPrimary = rolesDuring(record, datastore, window).some(
    ({ primary, separated }) => primary === region || separated.has(region),
  );
  // Such a run does not promote anything. N31 checks its epoch.
  const isRepublication =
    after.intent?.kind === 'adopt' && wasReplacementUndetectable(record, { at, region, datastore });
  if (!isPrimary && !isRepublication && !wasAheadOfApi(record, { datastore, region }, window))
    return `${region} was not PRIMARY`;
  const touched = wasTouched(record, { region, datastore }, { from: since, to: at });
  return touched
    ? undefined
    : `not every shard had accepted a test write since the cluster became writable (${formatRunTime(record, since)})`;
};

export const n13: Checker = {
  id: 'N13',
  promise:
    "A promotion is complete only when every shard has accepted a test write and ElastiCache reports the new PRIMARY. With two members, the test writes are enough while the Global Datastore is still `modifying` after this Region's promotion call.",
  check: (record) =>
    incidentChanges(record).flatMap((change) => {
      const { at, region, datastore, before, after, entry } = change;
      const isNew = after.intent?.verifiedAt !== undefined && after.intent.verifiedAt !== before.intent?.verifiedAt;
      const problem = isNew ? findUnmetCondition(record, change) : undefined;
      const what = `the promotion of ${datastore} in ${region} was recorded as complete at ${formatRunTime(record, at)} although ${problem}`;
      return problem === undefined ? [] : [{ id: 'N13', at, what, entries: [entry] }];
    }),
};
