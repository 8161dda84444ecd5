import { expect, test } from '@jest/globals';
import { deploymentNames, unnamedDeployment } from '../../functions/contract/deployment.ts';
import { names } from '../../functions/contract/names.ts';
import { withOnlyBackups } from './only-backups.ts';
import type { SimulatedWorld } from './world.ts';

const away = 'us-west-2';

/** The messages that CloudWatch has sent to any topic about `caches-unwatched`, as `<Region> <state>`. */
const pagesOf = ({ history }: SimulatedWorld): readonly string[] =>
  history.entries
    .filter(({ kind }) => kind === 'notice' || kind === 'page')
    .filter(({ detail }) =>
      String(detail?.subject).includes(deploymentNames(unnamedDeployment).operationAlarm('caches-unwatched')),
    )
    .map(({ region, detail }) => `${region} ${String(detail?.subject).split(':')[0]}`);

const setWatching = ({ services: { schedules } }: SimulatedWorld, enabled: boolean): void => {
  for (const spec of schedules.list())
    if (spec.region === away && spec.everyMs === 60_000) schedules.add({ ...spec, enabled });
};

test('caches-unwatched waits for the first check, pages when the checks stop, and returns to OK when they resume', () =>
  withOnlyBackups(async (world, pass) => {
    // CloudFormation may create the alarm long before the schedule.
    world.services.cloudwatch.start();
    await pass(15);
    expect(pagesOf(world)).toEqual([]);
    world.start();
    await pass(4);
    expect(pagesOf(world)).toEqual(['us-east-1 OK', 'us-west-2 OK']);

    setWatching(world, false);
    await pass(4);
    expect(pagesOf(world).slice(2)).toEqual([]);
    await pass(6);
    expect(pagesOf(world).slice(2)).toEqual(['us-west-2 INSUFFICIENT_DATA']);
    setWatching(world, true);
    await pass(4);
    expect(pagesOf(world).slice(3)).toEqual(['us-west-2 OK']);
  }));

/** The names of the backups that are complete. Each has the time for which it was scheduled. */
const backupsOf = ({ history }: SimulatedWorld): readonly string[] =>
  history.entries
    .filter(({ kind, name }) => kind === 'effect' && name === 'events:PutEvents')
    .flatMap(({ detail }) => /catalog-\d{12}(?= is complete)/.exec(JSON.stringify(detail)) ?? []);

test("with at '20:05' and every '12h', one backup is made at the deployment and the next at 08:05", () =>
  withOnlyBackups(async (world, pass) => {
    const { schedules } = world.services;
    // A world begins on an ordinary day. In AWS, each rate fires as soon as it is deployed.
    for (const { name, region, targetArn, timesOfDayMs } of schedules.list())
      if (targetArn.endsWith(`:${names.backup}`) && !timesOfDayMs) await schedules.fire(name, region);
    world.start();
    await pass(15);
    expect(backupsOf(world)).toEqual(['catalog-202611230800', 'catalog-202611230805']);
  }));
