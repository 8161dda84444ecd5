import type { Checker, RunRecord, Violation } from './checker.ts';
import {
  findDatastoreByParameter,
  formatRunTime,
  getDetailString,
  getDnsRecordNames,
  getEntries,
  isFromOrchestrator,
  listDatastoreEntries,
} from './reading/entries.ts';
import { compareEpochs, formatRecordedEpoch, sameEpoch } from './reading/journal.ts';
import {
  type DnsBatch,
  type EndpointWrite,
  getWriteHost,
  listDatastoreWrites,
  listDnsBatches,
  parseEpochText,
  type RecordChange,
} from './reading/publications.ts';

/** Whether a value reverts a manual edit to a host that was already published in the same epoch. */
const isEditReversal = (record: RunRecord, endpointWrite: EndpointWrite): boolean => {
  const { region, owner: datastoreEntry, record: after } = endpointWrite;
  const allWrites = listDatastoreWrites(record);
  const earlierWrites = allWrites
    .slice(0, allWrites.indexOf(endpointWrite))
    .filter((candidate) => candidate.owner.name === datastoreEntry.name);
  return (
    earlierWrites.findLast((candidate) => candidate.region === region)?.isByOrchestrator === false &&
    earlierWrites.some(
      ({ record: previous }) =>
        previous && after && sameEpoch(previous.epoch, after.epoch) && getWriteHost(previous) === getWriteHost(after),
    )
  );
};

const checkParameters = (record: RunRecord): readonly Violation[] =>
  listDatastoreWrites(record).flatMap((endpointWrite) => {
    const {
      at,
      region,
      owner: datastoreEntry,
      isByOrchestrator: isOrchestratorWrite,
      raw,
      record: after,
      before,
      entry,
    } = endpointWrite;
    if (!isOrchestratorWrite) return [];
    const isEpochLower = after && before && compareEpochs(after.epoch, before.epoch) < 0;
    const isHostChanged =
      after && before && compareEpochs(after.epoch, before.epoch) === 0 && getWriteHost(after) !== getWriteHost(before);
    const problem = !after
      ? `is not a complete record: ${raw.slice(0, 80) || 'nothing'}`
      : isEpochLower
        ? `has epoch ${formatRecordedEpoch(after.epoch)} and replaces ${formatRecordedEpoch(before.epoch)}`
        : isHostChanged && !isEditReversal(record, endpointWrite)
          ? `changes the host within epoch ${formatRecordedEpoch(after.epoch)}`
          : undefined;
    const message = `the value published for ${datastoreEntry.name} in ${region} at ${formatRunTime(record, at)} ${problem}`;
    return problem === undefined ? [] : [{ id: 'N16', at, message, entries: [entry] }];
  });

const checkDeletions = (record: RunRecord): readonly Violation[] =>
  getEntries(record, 'effect', 'ssm:DeleteParameter').flatMap((entry) => {
    const datastoreEntry = findDatastoreByParameter(record, getDetailString(entry, 'parameter'));
    const message = `the endpoint parameter of ${datastoreEntry?.name} in ${entry.region} was removed by ${getDetailString(entry, 'principal')} at ${formatRunTime(record, entry.at)}`;
    return datastoreEntry && isFromOrchestrator(entry) ? [{ id: 'N16', at: entry.at, message, entries: [entry] }] : [];
  });

const isSameRecordSet = (a: RecordChange, b: RecordChange): boolean => a.name === b.name && a.type === b.type;

const findBatchProblems = (record: RunRecord, { changes, before }: DnsBatch): readonly string[] => {
  const writes = changes.filter(({ action }) => action !== 'DELETE');
  const deletions = changes.filter(({ action }) => action === 'DELETE');
  const epochNames = listDatastoreEntries(record).map((datastoreEntry) => getDnsRecordNames(datastoreEntry)?.txt);
  const unreplacedDeletions = deletions.filter((set) => !writes.some((candidate) => isSameRecordSet(set, candidate)));
  const emptyWrites = writes.filter(({ values }) => values.length === 0 || values.some((value) => value.trim() === ''));
  const epochProblems = writes.flatMap((set) => {
    if (!epochNames.includes(set.name)) return [];
    const previous = before.find((candidate) => isSameRecordSet(set, candidate));
    const [next, last] = [parseEpochText(set.values[0] ?? ''), parseEpochText(previous?.values[0] ?? '')];
    if (!next) return [`writes ${set.values[0]} as an epoch`];
    return last && compareEpochs(next, last) < 0
      ? [`writes epoch ${formatRecordedEpoch(next)} over ${formatRecordedEpoch(last)}`]
      : [];
  });
  return [
    ...unreplacedDeletions.map(({ name, type }) => `deletes ${name} ${type} without replacing it`),
    ...emptyWrites.map(({ name, type }) => `leaves ${name} ${type} empty`),
    ...epochProblems,
  ];
};

const checkBatches = (record: RunRecord): readonly Violation[] =>
  listDnsBatches(record).flatMap((batch) => {
    const { at, isByOrchestrator: isOrchestratorWrite, entry } = batch;
    if (!isOrchestratorWrite) return [];
    return findBatchProblems(record, batch).map((problem) => {
      const message = `a DNS change batch at ${formatRunTime(record, at)} ${problem}`;
      return { id: 'N16', at, message, entries: [entry] };
    });
  });

export const n16: Checker = {
  id: 'N16',
  guarantee:
    'A published value is never empty or partial, and never has a lower epoch than the previous value. A DNS record is deleted only in the same batch that creates its replacement.',
  check: (record) => [...checkParameters(record), ...checkDeletions(record), ...checkBatches(record)],
};
