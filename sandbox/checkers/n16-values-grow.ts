import type { Checker, RunRecord, Violation } from './checker.ts';
import { byParameter, clock, datastoresOf, entriesOf, isOurs, recordNames, text } from './reading/entries.ts';
import { compareEpochs, said, sameEpoch } from './reading/journal.ts';
import {
  type Batch,
  batchesOf,
  epochOfText,
  type RecordChange,
  type Written,
  writeHost,
  writtenRecords,
} from './reading/publications.ts';

/** Whether a value reverts a manual edit to a host that was already published in the same epoch. */
const undoesEdit = (record: RunRecord, written: Written): boolean => {
  const { region, named, record: after } = written;
  const all = writtenRecords(record);
  const earlier = all.slice(0, all.indexOf(written)).filter((each) => each.named.name === named.name);
  return (
    earlier.findLast((each) => each.region === region)?.ours === false &&
    earlier.some(
      ({ record: old }) => old && after && sameEpoch(old.epoch, after.epoch) && writeHost(old) === writeHost(after),
    )
  );
};

const parameters = (record: RunRecord): readonly Violation[] =>
  writtenRecords(record).flatMap((written) => {
    const { at, region, named, ours, raw, record: after, before, entry } = written;
    if (!ours) return [];
    const lower = after && before && compareEpochs(after.epoch, before.epoch) < 0;
    const other =
      after && before && compareEpochs(after.epoch, before.epoch) === 0 && writeHost(after) !== writeHost(before);
    const wrong = !after
      ? `is not a complete record: ${raw.slice(0, 80) || 'nothing'}`
      : lower
        ? `has epoch ${said(after.epoch)} and replaces ${said(before.epoch)}`
        : other && !undoesEdit(record, written)
          ? `changes the host within epoch ${said(after.epoch)}`
          : undefined;
    const what = `the value published for ${named.name} in ${region} at ${clock(record, at)} ${wrong}`;
    return wrong === undefined ? [] : [{ id: 'N16', at, what, entries: [entry] }];
  });

const removed = (record: RunRecord): readonly Violation[] =>
  entriesOf(record, 'effect', 'ssm:DeleteParameter').flatMap((entry) => {
    const named = byParameter(record, text(entry, 'parameter'));
    const what = `the endpoint parameter of ${named?.name} in ${entry.region} was removed by ${text(entry, 'principal')} at ${clock(record, entry.at)}`;
    return named && isOurs(entry) ? [{ id: 'N16', at: entry.at, what, entries: [entry] }] : [];
  });

const sameSet = (a: RecordChange, b: RecordChange): boolean => a.name === b.name && a.type === b.type;

const flawsOf = (record: RunRecord, { changes, before }: Batch): readonly string[] => {
  const made = changes.filter(({ action }) => action !== 'DELETE');
  const gone = changes.filter(({ action }) => action === 'DELETE');
  const epochNames = datastoresOf(record).map((named) => recordNames(named)?.txt);
  const orphans = gone.filter((set) => !made.some((each) => sameSet(set, each)));
  const empty = made.filter(({ values }) => values.length === 0 || values.some((value) => value.trim() === ''));
  const lower = made.flatMap((set) => {
    if (!epochNames.includes(set.name)) return [];
    const old = before.find((each) => sameSet(set, each));
    const [next, last] = [epochOfText(set.values[0] ?? ''), epochOfText(old?.values[0] ?? '')];
    if (!next) return [`writes ${set.values[0]} as an epoch`];
    return last && compareEpochs(next, last) < 0 ? [`writes epoch ${said(next)} over ${said(last)}`] : [];
  });
  return [
    ...orphans.map(({ name, type }) => `deletes ${name} ${type} without replacing it`),
    ...empty.map(({ name, type }) => `leaves ${name} ${type} empty`),
    ...lower,
  ];
};

const batches = (record: RunRecord): readonly Violation[] =>
  batchesOf(record).flatMap((batch) => {
    const { at, ours, entry } = batch;
    if (!ours) return [];
    return flawsOf(record, batch).map((flaw) => {
      const what = `a DNS change batch at ${clock(record, at)} ${flaw}`;
      return { id: 'N16', at, what, entries: [entry] };
    });
  });

export const n16: Checker = {
  id: 'N16',
  promise:
    'A published value is never empty or partial, and never has a lower epoch than the previous value. A DNS record is deleted only in the same batch that creates its replacement.',
  check: (record) => [...parameters(record), ...removed(record), ...batches(record)],
};
