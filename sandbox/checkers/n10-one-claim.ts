import type { Checker, RunRecord, Violation } from './checker.ts';
import { clock, entriesOf, isOurs, text } from './reading/entries.ts';
import { causeOf, isRedrive } from './reading/executions.ts';
import { acceptedIntents, compareEpochs, incidentChanges, ownerAt, said } from './reading/journal.ts';
import { automaticPromotions, rolesAt } from './reading/roles.ts';

const of = (what: string, at: number, entries: Violation['entries']): Violation => ({
  id: 'N10',
  at,
  what,
  ...(entries && { entries }),
});

/** A run can only take over a claim if its owner has yielded or is no longer running. */
const takeovers = (record: RunRecord): readonly Violation[] =>
  incidentChanges(record).flatMap(({ at, region, datastore, before, after, entry }) => {
    const { claim: old } = before;
    if (!isOurs(entry) || !old || !after.claim || old.owner === after.claim.owner || old.yielding) return [];
    // After a repair, `Reconcile` returns the claim to the run that yielded it.
    if (old.owner === `reconcile/${causeOf(record, entry)?.detail?.invocation}`) return [];
    if (ownerAt(record, { region, claim: old, at }) !== 'alive') return [];
    const what = `at ${clock(record, at)} ${after.claim.owner} took the claim on ${datastore} in ${region} from ${old.owner}, which was alive and did not yield`;
    return [of(what, at, [entry])];
  });

/** The epoch in a journal never decreases, unless a backup is restored. */
const journalEpochs = (record: RunRecord): readonly Violation[] =>
  incidentChanges(record).flatMap(({ at, region, datastore, before, after, entry }) => {
    if (!isOurs(entry) || !before.epoch || (after.epoch && compareEpochs(after.epoch, before.epoch) >= 0)) return [];
    const what = `the journal of ${datastore} in ${region} went back from epoch ${said(before.epoch)} to ${said(after.epoch)} at ${clock(record, at)}`;
    return [of(what, at, [entry])];
  });

/** Whether a Region's journal was deleted or restored, in which case its last intents are unknown. */
const wasLost = (record: RunRecord, region: string, { from, to }: { from: number; to: number }): boolean =>
  entriesOf(record, 'fault').some(
    (fault) =>
      /^dynamodb:(Forgotten|Restored)$/.test(fault.name) &&
      fault.region === region &&
      fault.at >= from &&
      fault.at <= to,
  );

/** Every epoch belongs to exactly one intent across all Regions. */
const sharedEpochs = (record: RunRecord): readonly Violation[] => {
  const first = new Map<string, { readonly owner: string; readonly at: number }>();
  return acceptedIntents(record).flatMap(({ at, region, datastore, intent, entry }) => {
    const key = `${datastore} ${said(intent.epoch)}`;
    const owner = `${intent.owner} at ${intent.calledAt}`;
    const known = first.get(key) ?? { owner, at };
    first.set(key, known);
    if (known.owner === owner || wasLost(record, region, { from: known.at, to: at })) return [];
    const what = `epoch ${said(intent.epoch)} of ${datastore} was accepted twice: by ${known.owner}, and by ${owner}`;
    return [of(what, at, [entry])];
  });
};

/** Only the first SECONDARY in the preference list is allowed to promote itself automatically. */
const notEntitled = (record: RunRecord): readonly Violation[] =>
  automaticPromotions(record).flatMap(({ at, to, from, named, entry }) => {
    const { separated } = rolesAt(record, named.name, at);
    const entitled = named.datastore.preference.find((region) => region !== from && !separated.has(region));
    if (entitled === undefined || entitled === to) return [];
    const what = `${to} promoted ${named.name} automatically at ${clock(record, at)}; ${entitled} has a higher preference`;
    return [of(what, at, [entry])];
  });

/** Execution names are unique, so one trigger starts one run. */
const runningTwice = (record: RunRecord): readonly Violation[] => {
  const seen = new Set<string>();
  return entriesOf(record, 'execution', 'RUNNING').flatMap((entry) => {
    const key = `${entry.region} ${text(entry, 'execution')}`;
    if (isRedrive(entry)) return [];
    if (!seen.has(key)) {
      seen.add(key);
      return [];
    }
    return [of(`the execution ${key} was started twice`, entry.at, [entry])];
  });
};

export const n10: Checker = {
  id: 'N10',
  promise:
    'Within a Region, only one run at a time holds the lock on a datastore. At most one Region is allowed to act automatically. A reader never sees an epoch decrease.',
  check: (record) =>
    [takeovers, journalEpochs, sharedEpochs, notEntitled, runningTwice].flatMap((rule) => rule(record)),
};
