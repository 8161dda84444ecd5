import type { Checker, RunRecord, Violation } from './checker.ts';
import { detailText, formatRunTime, getEntries, isFromProduct } from './reading/entries.ts';
import { findCausingCall, isRedrive } from './reading/executions.ts';
import { acceptedIntents, compareEpochs, epochToText, getOwnerStateAt, incidentChanges } from './reading/journal.ts';
import { automaticPromotions, rolesAt } from './reading/roles.ts';

const toViolation = (what: string, at: number, entries: Violation['entries']): Violation => ({
  id: 'N10',
  at,
  what,
  ...(entries && { entries }),
});

/** A run can take over a lock only if the lock is preemptible or its owner is no longer running. */
const checkClaimTakeovers = (record: RunRecord): readonly Violation[] =>
  incidentChanges(record).flatMap(({ at, region, datastore, before, after, entry }) => {
    const { claim: old } = before;
    if (!isFromProduct(entry) || !old || !after.claim || old.owner === after.claim.owner || old.yielding) return [];
    // After a repair, `Reconcile` returns the lock to the run that it preempted.
    if (old.owner === `reconcile/${findCausingCall(record, entry)?.detail?.invocation}`) return [];
    if (getOwnerStateAt(record, { region, claim: old, at }) !== 'alive') return [];
    const what = `at ${formatRunTime(record, at)} ${after.claim.owner} took the lock on ${datastore} in ${region} from ${old.owner}, which was still running and could not be preempted`;
    return [toViolation(what, at, [entry])];
  });

/** The epoch in a journal never decreases, unless a backup is restored. */
const checkJournalEpochs = (record: RunRecord): readonly Violation[] =>
  incidentChanges(record).flatMap(({ at, region, datastore, before, after, entry }) => {
    if (!isFromProduct(entry) || !before.epoch || (after.epoch && compareEpochs(after.epoch, before.epoch) >= 0))
      return [];
    const what = `the journal of ${datastore} in ${region} went back from epoch ${epochToText(before.epoch)} to ${epochToText(after.epoch)} at ${formatRunTime(record, at)}`;
    return [toViolation(what, at, [entry])];
  });

/** Whether a Region's journal was deleted or restored, in which case its last intents are unknown. */
const wasLost = (record: RunRecord, region: string, { from, to }: { from: number; to: number }): boolean =>
  getEntries(record, 'fault').some(
    (fault) =>
      /^dynamodb:(Forgotten|Restored)$/.test(fault.name) &&
      fault.region === region &&
      fault.at >= from &&
      fault.at <= to,
  );

/** Every epoch belongs to exactly one intent across all Regions. */
const checkUniqueEpochs = (record: RunRecord): readonly Violation[] => {
  const first = new Map<string, { readonly owner: string; readonly at: number }>();
  return acceptedIntents(record).flatMap(({ at, region, datastore, intent, entry }) => {
    const key = `${datastore} ${epochToText(intent.epoch)}`;
    const owner = `${intent.owner} at ${intent.calledAt}`;
    const firstUse = first.get(key) ?? { owner, at };
    first.set(key, firstUse);
    if (firstUse.owner === owner || wasLost(record, region, { from: firstUse.at, to: at })) return [];
    const what = `epoch ${epochToText(intent.epoch)} of ${datastore} was accepted twice: by ${firstUse.owner}, and by ${owner}`;
    return [toViolation(what, at, [entry])];
  });
};

/** Only the first SECONDARY in the preference list is allowed to promote itself automatically. */
const checkPreference = (record: RunRecord): readonly Violation[] =>
  automaticPromotions(record).flatMap(({ at, to, from, named, entry }) => {
    const { separated } = rolesAt(record, named.name, at);
    const preferred = named.datastore.preference.find((region) => region !== from && !separated.has(region));
    if (preferred === undefined || preferred === to) return [];
    const what = `${to} promoted ${named.name} automatically at ${formatRunTime(record, at)}; ${preferred} has a higher preference`;
    return [toViolation(what, at, [entry])];
  });

/** Execution names are unique, so one trigger starts one run. */
const checkDuplicateStarts = (record: RunRecord): readonly Violation[] => {
  const seen = new Set<string>();
  return getEntries(record, 'execution', 'RUNNING').flatMap((entry) => {
    const key = `${entry.region} ${detailText(entry, 'execution')}`;
    if (isRedrive(entry)) return [];
    if (!seen.has(key)) {
      seen.add(key);
      return [];
    }
    return [toViolation(`the execution ${key} was started twice`, entry.at, [entry])];
  });
};

export const n10: Checker = {
  id: 'N10',
  promise:
    'Within a Region, only one run at a time holds the lock on a datastore. At most one Region is allowed to act automatically. A reader never sees an epoch decrease.',
  check: (record) =>
    [checkClaimTakeovers, checkJournalEpochs, checkUniqueEpochs, checkPreference, checkDuplicateStarts].flatMap(
      (rule) => rule(record),
    ),
};
