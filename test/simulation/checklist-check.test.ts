import { globSync } from 'node:fs';
import { DeleteParameterCommand, SSMClient } from '@aws-sdk/client-ssm';
import { expect, test } from '@jest/globals';
// Virtual time would keep running while the command imports its code.
import '../../cli/setup/checklist/check/check-account.ts';
import type { StepResult } from '../../cli/setup/checklist/check/report.ts';
import { listExpectedStacks } from '../../cli/setup/checklist/check/stacks.ts';
import { minuteMs } from '../../functions/shared/time.ts';
import { type Gdf, openGdf } from '../stage/actors/gdf.ts';
import { sessionIn } from '../stage/actors/session.ts';
import { configOf } from './assembly/shapes.ts';
import { synthesise } from './assembly/synthesise.ts';
import { withOnlyBackups } from './only-backups.ts';
import { away, home, told } from './with-gdf.ts';

const command = 'gdf checklist --check --sandbox --json';
const withServices = { shape: 'cache', ecsServices: true } as const;

const check = async (gdf: Gdf['run']): Promise<Record<string, StepResult>> =>
  Object.fromEntries(JSON.parse((await gdf(command)).result).map((step: StepResult) => [step.id, step]));
const done = { state: 'done', details: [], actions: [] };
const open = (state: string, detail: string) => ({
  state,
  details: expect.arrayContaining([expect.stringContaining(detail)]),
});
const getCommand = (step: StepResult | undefined): string => String(step?.actions[0]?.text);

test('the printed commands complete the steps, and only then is the exit status 0', () =>
  told(withServices, async (stage, gdf) => {
    const getStatus = async () => (await gdf(`${command} --ignore rules pager chat email`)).status;
    await gdf('gdf deploy --sandbox');
    await stage.advance(10 * minuteMs);
    const before = await check(gdf);
    expect(before['restore-tests']).toMatchObject(open('missing', 'No restore test'));
    expect(await getStatus()).toBe(1);
    await gdf(getCommand(before['restore-tests']));
    expect(await check(gdf)).toMatchObject({
      stacks: done,
      readiness: done,
      'restore-tests': done,
      parameters: done,
      services: done,
      tasks: done,
      access: { state: 'unknown', isManual: true },
    });
    expect(await getStatus()).toBe(0);

    for (const [operation, ids] of Object.entries({
      GetFunctionConfiguration: ['stacks'],
      GetItem: ['readiness', 'restore-tests', 'services'],
      DescribeAlarms: ['readiness'],
      GetParameters: ['parameters'],
      DescribeServices: ['services', 'tasks'],
      DescribeTaskDefinition: ['services', 'tasks'],
    })) {
      const allow = stage.faults.add({ operation, from: 'outside' }, { kind: 'deny' });
      expect(await check(gdf)).toMatchObject(
        Object.fromEntries(ids.map((id) => [id, { ...open('unknown', `:${operation}`), actions: [] }])),
      );
      expect(await getStatus()).toBe(1);
      allow();
    }
    stage.network.blackout(away);
    expect(Object.values(await check(gdf)).filter(({ state }) => state === 'done')).toEqual([]);
    stage.network.heal(away);
  }));

test('a service counts only while it runs a task that reads the parameters', () =>
  told(withServices, async (stage, gdf) => {
    await stage.advance(5 * minuteMs);
    stage.ecs.change(stage.ecs.web(away), { desiredCount: 0 });
    await stage.advance(3 * minuteMs);
    const idle = await check(gdf);
    expect(idle).toMatchObject({ services: done, tasks: open('missing', `zero in ${away}`) });
    expect(getCommand(idle.tasks)).toMatch(/^aws ecs update-service --region us-west-2 .* --desired-count 1$/);
    stage.ecs.change(stage.ecs.web(away), { desiredCount: 1 });
    await stage.advance(5000);
    expect(await check(gdf)).toMatchObject({ tasks: open('missing', 'no task') });
    stage.ecs.revert(home, 'cache.example.com');
    await stage.advance(5 * minuteMs);
    expect(await check(gdf)).toMatchObject({
      services: open('missing', 'does not read the host'),
      tasks: open('missing', home),
    });
  }));

test('a parameter that one Region lacks is missing', () =>
  told(withServices, async (stage, gdf) => {
    await stage.advance(5 * minuteMs);
    stage.faults.add({ operation: 'PutParameter' }, { kind: 'deny' });
    await stage.session.connect(SSMClient, away).send(new DeleteParameterCommand({ Name: '/failover/catalog/url' }));
    expect(await check(gdf)).toMatchObject({ parameters: open('missing', `${away} has not published url.`) });
  }));

test('right after a deployment, nothing is ready, and no test is advised without a backup', () =>
  withOnlyBackups(async (world, pass) => {
    const gdf = openGdf({ session: sessionIn(world), advance: (ms) => pass(ms / minuteMs) });
    const steps = await check(gdf.run).finally(gdf.close);
    expect(steps).toMatchObject({
      stacks: done,
      parameters: open('missing', 'any parameter'),
      readiness: open('missing', 'NoBackup'),
    });
    expect(getCommand(steps['restore-tests'])).not.toContain('--test');
  }));

test('the check expects the stacks that a deployment creates', async () => {
  const config = configOf('backups', { takeover: true });
  const templates = globSync('*.template.json', { cwd: await synthesise(config) });
  expect(
    listExpectedStacks(config)
      .map(({ name }) => `${name}.template.json`)
      .sort(),
  ).toEqual(templates.sort());
});

test.each([
  ['default', 'gdf switchover sessions'],
  ['cache', `gdf restore catalog --fresh --region ${away}`],
] as const)('in %s, the steps stay done after %s', (shape, cutover) =>
  told({ shape, ecsServices: true }, async (stage, gdf) => {
    await stage.advance(5 * minuteMs);
    expect(await gdf(cutover)).toMatchObject({ status: 0 });
    await stage.advance(10 * minuteMs);
    const steps = await check(gdf);
    expect(steps).toMatchObject({ stacks: done, parameters: done, services: done, tasks: done });
    expect(getCommand(steps['restore-tests'])).not.toContain('--test');
  }),
);
