import { names } from '../../functions/contract/names.ts';
import type { Stage } from '../stage/stage.ts';
import { oneOf } from './dice.ts';

/** A manual operator action during a scenario. `end` undoes it if it has a lasting effect. */
export interface Act {
  /** Kebab case, unique. */
  readonly name: string;
  readonly begin: (stage: Stage, random: () => number) => Promise<unknown>;
  readonly end?: (stage: Stage) => Promise<unknown>;
}

const switchAt = (word: string): Act => ({
  name: `turns-the-switch-to-${word}`,
  begin: ({ people, preferred }) => people.setAutomationSwitch(preferred, word),
  end: ({ people, preferred }) => people.setAutomationSwitch(preferred, undefined),
});

/** The operator is outside every Region and unaware of other events. Each act happens at most once per run. */
export const acts: readonly Act[] = [
  switchAt('off'),
  switchAt('observe'),
  switchAt('approve'),
  switchAt('nonsense'),
  {
    name: 'starts-a-run',
    begin: ({ people, regions }, random) => people.start(oneOf(regions, random)),
  },
  {
    name: 'starts-a-dry-run',
    begin: ({ people, regions }, random) => people.start(oneOf(regions, random), { mode: 'dry-run' }),
  },
  {
    name: 'stops-a-run',
    begin: async ({ people, see }) => {
      const running = see.executions().findLast(({ status }) => status === 'RUNNING');
      if (running) await people.stop(running.arn);
    },
  },
  {
    name: 'approves-what-is-asked',
    begin: ({ people, regions }, random) => people.approve(oneOf(regions, random), 'grace'),
  },
  {
    name: 'declines-what-is-asked',
    begin: ({ people, regions }, random) => people.decline(oneOf(regions, random), 'grace'),
  },
  {
    name: 'promotes-in-the-console',
    begin: ({ people, preferred }) => people.promote(preferred),
  },
  {
    name: 'overwrites-the-endpoint',
    begin: ({ people, regions, datastore }, random) =>
      people.putParameter(oneOf(regions, random), names.endpointParameter(datastore), 'test'),
  },
  {
    name: 'deletes-the-endpoint',
    begin: ({ people, regions, datastore }, random) =>
      people.putParameter(oneOf(regions, random), names.endpointParameter(datastore), undefined),
  },
  {
    name: 'edits-the-record',
    begin: ({ people }) => people.editRecord('elsewhere.example.com'),
  },
  {
    name: 'deletes-the-epoch-record',
    begin: ({ people }) => people.deleteEpochRecord(),
  },
  {
    name: 'forces-the-alarm',
    begin: ({ alarms, preferred, datastore }) => alarms.force(preferred, names.primaryDownAlarm(datastore), 'ALARM'),
  },
];

/** Throws an error that lists the known names. */
export const actNamed = (name: string): Act => {
  const act = acts.find((one) => one.name === name);
  if (!act) throw new RangeError(`nobody ${name}; there are ${acts.map((one) => one.name).join(', ')}`);
  return act;
};
