import type { Checker, RunRecord, Violation } from './checker.ts';
import {
  detailText,
  findDatastoreByParameter,
  formatRunTime,
  getEntries,
  isFromProduct,
  listDatastoreEntries,
  recordNames,
} from './reading/entries.ts';
import { compareEpochs, epochToText, sameEpoch } from './reading/journal.ts';
import {
  type Batch,
  type EndpointWrite,
  listDatastoreWrites,
  listDnsBatches,
  parseEpochText,
  type RecordChange,
  writeHost,
} from './reading/publications.ts';

/** Whether a value reverts a manual edit to a host that was already published in the same epoch. */
const undoesEdit = (record: RunRecord, written: EndpointWrite): boolean => {
  const { region, named, record: after } = written;
  const all = listDatastoreWrites(record);
  const earlier = all.slice(0, all.indexOf(written)).filter((each) => each.named.name === named.name);
  return (
    earlier.findLast((each) => each.region === region)?.ours === false &&
    earlier.some(
      ({ record: old }) => old && after && sameEpoch(old.epoch, after.epoch) && writeHost(old) === writeHost(after),
    )
  );
};

const checkParameters = (record: RunRecord): readonly Violation[] =>
  listDatastoreWrites(record).flatMap((written) => {
    const { at, region, named, ours, raw, record: after, before, entry } = written;
    if (!ours) return [];
    const lower = after && before && compareEpochs(after.epoch, before.epoch) < 0;
    const isHostChanged =
      after && before && compareEpochs(after.epoch, before.epoch) === 0 && writeHost(after) !== writeHost(before);
    const problem = !after
      ? `is not a complete record: ${raw.slice(0, 80) || 'nothing'}`
      : lower
        ? `has epoch ${epochToText(after.epoch)} and replaces ${epochToText(before.epoch)}`
        : isHostChanged && !undoesEdit(record, written)
          ? `changes the host within epoch ${epochToText(after.epoch)}`
          : undefined;
    const what = `the value published for ${named.name} in ${region} at ${formatRunTime(record, at)} ${problem}`;
    return problem === undefined ? [] : [{ id: 'N16', at, what, entries: [entry] }];
  });

const checkDeletions = (record: RunRecord): readonly Violation[] =>
  getEntries(record, 'effect', 'ssm:DeleteParameter').flatMap((entry) => {
    const named = findDatastoreByParameter(record, detailText(entry, 'parameter'));
    const what = `the endpoint parameter of ${named?.name} in ${entry.region} was removed by ${detailText(entry, 'principal')} at ${formatRunTime(record, entry.at)}`;
    return named && isFromProduct(entry) ? [{ id: 'N16', at: entry.at, what, entries: [entry] }] : [];
  });

const sameSet = (a: RecordChange, b: RecordChange): boolean => a.name === b.name && a.type === b.type;

const findBatchProblems = (record: RunRecord, { changes, before }: Batch): readonly string[] => {
  const writes = changes.filter(({ action }) => action !== 'DELETE');
  const deletions = changes.filter(({ action }) => action === 'DELETE');
  const epochNames = listDatastoreEntries(record).map((named) => recordNames(named)?.txt);
  const orphans = deletions.filter((set) => !writes.some((each) => sameSet(set, each)));
  const empty = writes.filter(({ values }) => values.length === 0 || values.some((value) => value.trim() === ''));
  const lower = writes.flatMap((set) => {
    if (!epochNames.includes(set.name)) return [];
    const old = before.find((each) => sameSet(set, each));
    const [next, last] = [parseEpochText(set.values[0] ?? ''), parseEpochText(old?.values[0] ?? '')];
    if (!next) return [`writes ${set.values[0]} as an epoch`];
    return last && compareEpochs(next, last) < 0 ? [`writes epoch ${epochToText(next)} over ${epochToText(last)}`] : [];
  });
  return [
    ...orphans.map(({ name, type }) => `deletes ${name} ${type} without replacing it`),
    ...empty.map(({ name, type }) => `leaves ${name} ${type} empty`),
    ...lower,
  ];
};

const checkBatches = (record: RunRecord): readonly Violation[] =>
  listDnsBatches(record).flatMap((batch) => {
    const { at, ours, entry } = batch;
    if (!ours) return [];
    return findBatchProblems(record, batch).map((problem) => {
      const what = `a DNS change batch at ${formatRunTime(record, at)} ${problem}`;
      return { id: 'N16', at, what, entries: [entry] };
    });
  });

export const n16: Checker = {
  id: 'N16',
  promise:
    'A published value is never empty or partial, and never has a lower epoch than the previous value. A DNS record is deleted only in the same batch that creates its replacement.',
  check: (record) => [...checkParameters(record), ...checkDeletions(record), ...checkBatches(record)],
};
