import type { Entry } from '../history.ts';
import type { Checker, RunRecord } from './checker.ts';
import { asObject, formatRunTime, getEntries, isFromOrchestrator, listDatastoreEntries } from './reading/entries.ts';
import { findCausingRun, type Run } from './reading/executions.ts';
import { getAutomationModeAt } from './reading/publications.ts';

const mutatingEffect =
  /^(elasticache:(promotion|separation)-accepted|ssm:(Put|Delete)Parameter|route53:ChangeResourceRecordSets)$/;

/** Returns the part of an incident that runs compete for. */
const getContendedState = (item: unknown): string => {
  const { claim: lock, intent, epoch } = asObject(item);
  return JSON.stringify([lock, intent, epoch]);
};

/** A dry run can write to the journal, but must not change the lock, the intent or the epoch. */
const isChange = ({ name, detail }: Entry, mode: string): boolean =>
  mutatingEffect.test(name) ||
  (mode === 'dry-run' &&
    name.startsWith('dynamodb:') &&
    asObject(detail?.key).item === 'incident' &&
    getContendedState(detail?.before) !== getContendedState(detail?.after));

/** Whether an automatic run is limited to observing, based on the switch at its start and at the given time. */
const isObserveOnly = (record: RunRecord, { region, input, trigger, started }: Run, at: number): boolean => {
  const datastoreEntry = listDatastoreEntries(record).find(({ name }) => name === input.datastore);
  if (!datastoreEntry || trigger !== 'automatic') return false;
  return [started.at, at].every(
    (time) => getAutomationModeAt(record, { region, datastoreEntry, at: time }) === 'observe',
  );
};

export const n20: Checker = {
  id: 'N20',
  guarantee: 'A dry run, or an automatic run under `observe`, does not promote a cluster or change a parameter or DNS.',
  check: (record) =>
    getEntries(record, 'effect').flatMap((effect) => {
      const run = isFromOrchestrator(effect) ? findCausingRun(record, effect) : undefined;
      if (!run || !isChange(effect, run.mode)) return [];
      const isDryRun = run.mode === 'dry-run';
      if (!isDryRun && !isObserveOnly(record, run, effect.at)) return [];
      const runKind = isDryRun ? 'a dry run' : 'an observe-only run';
      const message = `${run.name} in ${run.region}, ${runKind}, had the effect ${effect.name} at ${formatRunTime(record, effect.at)}`;
      return [{ id: 'N20', at: effect.at, message, entries: [effect] }];
    }),
};
