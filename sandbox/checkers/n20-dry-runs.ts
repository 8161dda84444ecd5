import type { Entry } from '../history.ts';
import type { Checker, RunRecord } from './checker.ts';
import { clock, datastoresOf, entriesOf, isOurs, object } from './reading/entries.ts';
import { type Run, runBehind } from './reading/executions.ts';
import { automationAt } from './reading/publications.ts';

const changing =
  /^(elasticache:(promotion|separation)-accepted|ssm:(Put|Delete)Parameter|route53:ChangeResourceRecordSets)$/;

/** Returns the part of an incident that runs compete for. */
const competedFor = (item: unknown): string => {
  const { claim, intent, epoch } = object(item);
  return JSON.stringify([claim, intent, epoch]);
};

/** A dry run can write to the journal, but not a claim, an intent or an epoch. */
const isChange = ({ name, detail }: Entry, mode: string): boolean =>
  changing.test(name) ||
  (mode === 'dry-run' &&
    name.startsWith('dynamodb:') &&
    object(detail?.key).item === 'incident' &&
    competedFor(detail?.before) !== competedFor(detail?.after));

/** Whether an automatic run is limited to observing, based on the switch at its start and at the given time. */
const observes = (record: RunRecord, { region, input, trigger, started }: Run, at: number): boolean => {
  const named = datastoresOf(record).find(({ name }) => name === input.datastore);
  if (!named || trigger !== 'automatic') return false;
  return [started.at, at].every((when) => automationAt(record, { region, named, at: when }) === 'observe');
};

export const n20: Checker = {
  id: 'N20',
  promise: 'A dry run, or an automatic run under `observe`, does not promote a cluster or change a parameter or DNS.',
  check: (record) =>
    entriesOf(record, 'effect').flatMap((effect) => {
      const run = isOurs(effect) ? runBehind(record, effect) : undefined;
      if (!run || !isChange(effect, run.mode)) return [];
      const dry = run.mode === 'dry-run';
      if (!dry && !observes(record, run, effect.at)) return [];
      const why = dry ? 'a dry run' : 'an observe-only run';
      const what = `${run.name} in ${run.region}, ${why}, had the effect ${effect.name} at ${clock(record, effect.at)}`;
      return [{ id: 'N20', at: effect.at, what, entries: [effect] }];
    }),
};
