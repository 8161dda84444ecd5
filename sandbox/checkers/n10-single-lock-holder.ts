import type { Checker, RunRecord, Violation } from './checker.ts';
import { formatRunTime, getDetailString, getEntries, isFromOrchestrator } from './reading/entries.ts';
import { findCausingCall, isRedrive } from './reading/executions.ts';
import {
  compareEpochs,
  formatRecordedEpoch,
  getOwnerStateAt,
  listAcceptedIntents,
  listIncidentChanges,
} from './reading/journal.ts';
import { getRolesAt, listAutomaticPromotions } from './reading/roles.ts';

const toViolation = (message: string, at: number, entries: Violation['entries']): Violation => ({
  id: 'N10',
  at,
  message,
  ...(entries && { entries }),
});

/** A run can take over a lock only if the lock is preemptible or its owner is no longer running. */
const checkLockTakeovers = (record: RunRecord): readonly Violation[] =>
  listIncidentChanges(record).flatMap(({ at, region, datastore, before, after, entry }) => {
    const { lock: previousLock } = before;
    if (
      !isFromOrchestrator(entry) ||
      !previousLock ||
      !after.lock ||
      previousLock.owner === after.lock.owner ||
      previousLock.isPreemptible
    )
      return [];
    // After a repair, `Reconcile` returns the lock to the run that it preempted.
    if (previousLock.owner === `reconcile/${findCausingCall(record, entry)?.detail?.invocation}`) return [];
    if (getOwnerStateAt(record, { region, lock: previousLock, at }) !== 'alive') return [];
    const message = `at ${formatRunTime(record, at)} ${after.lock.owner} took the lock on ${datastore} in ${region} from ${previousLock.owner}, which was still running and could not be preempted`;
    return [toViolation(message, at, [entry])];
  });

/** The epoch in a journal never decreases, unless a backup is restored. */
const checkJournalEpochs = (record: RunRecord): readonly Violation[] =>
  listIncidentChanges(record).flatMap(({ at, region, datastore, before, after, entry }) => {
    if (!isFromOrchestrator(entry) || !before.epoch || (after.epoch && compareEpochs(after.epoch, before.epoch) >= 0))
      return [];
    const message = `the journal of ${datastore} in ${region} went back from epoch ${formatRecordedEpoch(before.epoch)} to ${formatRecordedEpoch(after.epoch)} at ${formatRunTime(record, at)}`;
    return [toViolation(message, at, [entry])];
  });

/** Whether a Region's journal was deleted or restored, in which case its last intents are unknown. */
const wasJournalLost = (record: RunRecord, region: string, { from, to }: { from: number; to: number }): boolean =>
  getEntries(record, 'fault').some(
    (fault) =>
      /^dynamodb:(Forgotten|Restored)$/.test(fault.name) &&
      fault.region === region &&
      fault.at >= from &&
      fault.at <= to,
  );

/** Every epoch belongs to exactly one intent across all Regions. */
const checkUniqueEpochs = (record: RunRecord): readonly Violation[] => {
  const firstUses = new Map<string, { readonly owner: string; readonly at: number }>();
  return listAcceptedIntents(record).flatMap(({ at, region, datastore, intent, entry }) => {
    const key = `${datastore} ${formatRecordedEpoch(intent.epoch)}`;
    const owner = `${intent.owner} at ${intent.calledAt}`;
    const firstUse = firstUses.get(key) ?? { owner, at };
    firstUses.set(key, firstUse);
    if (firstUse.owner === owner || wasJournalLost(record, region, { from: firstUse.at, to: at })) return [];
    const message = `epoch ${formatRecordedEpoch(intent.epoch)} of ${datastore} was accepted twice: by ${firstUse.owner}, and by ${owner}`;
    return [toViolation(message, at, [entry])];
  });
};

/** Only the first SECONDARY in the preference list is allowed to promote itself automatically. */
const checkPreference = (record: RunRecord): readonly Violation[] =>
  listAutomaticPromotions(record).flatMap(({ at, to, from, datastoreEntry, entry }) => {
    const { separated } = getRolesAt(record, datastoreEntry.name, at);
    const preferredRegion = datastoreEntry.datastore.preference.find(
      (region) => region !== from && !separated.has(region),
    );
    if (preferredRegion === undefined || preferredRegion === to) return [];
    const message = `${to} promoted ${datastoreEntry.name} automatically at ${formatRunTime(record, at)}; ${preferredRegion} has a higher preference`;
    return [toViolation(message, at, [entry])];
  });

/** Execution names are unique, so one trigger starts one run. */
const checkDuplicateStarts = (record: RunRecord): readonly Violation[] => {
  const startedKeys = new Set<string>();
  return getEntries(record, 'execution', 'RUNNING').flatMap((entry) => {
    const key = `${entry.region} ${getDetailString(entry, 'execution')}`;
    if (isRedrive(entry)) return [];
    if (!startedKeys.has(key)) {
      startedKeys.add(key);
      return [];
    }
    return [toViolation(`the execution ${key} was started twice`, entry.at, [entry])];
  });
};

export const n10: Checker = {
  id: 'N10',
  guarantee:
    'Within a Region, only one run at a time holds the lock on a datastore. At most one Region is allowed to act automatically. A reader never sees an epoch decrease.',
  check: (record) =>
    [checkLockTakeovers, checkJournalEpochs, checkUniqueEpochs, checkPreference, checkDuplicateStarts].flatMap((rule) =>
      rule(record),
    ),
};
