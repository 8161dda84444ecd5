import { expect, test } from '@jest/globals';
import { minuteMs } from '../../functions/shared/time.ts';
import { failingTask } from '../../sandbox/aws/services/ecs/model.ts';
import { away, home, saying, told } from './with-gdf.ts';

test('gdf reports a cutover as complete only when the services have the new endpoint, and the report survives the failback', () =>
  told({ ecsServices: true }, async ({ advance, ecs }, gdf) => {
    const sentencesOf = async (options = '') =>
      JSON.parse((await gdf(`gdf report sessions --json${options}`)).result).verdict.sentences.join('\n');
    await advance(2 * minuteMs);
    expect(await gdf('gdf status sessions')).toMatchObject(saying(0, /production\/web +us-west-2 +unchanged/));

    ecs.change(ecs.web(home), { runTask: failingTask });
    const moved = await gdf(`gdf switchover sessions --region ${away}`);
    expect(moved).toMatchObject(saying(0, /They are set to restart automatically when the endpoint changes/));
    expect(await gdf('gdf status sessions')).toMatchObject(saying(1, /2 restarting\.\n +Wait for the restart/));

    await advance(6 * minuteMs);
    expect(JSON.parse((await gdf('gdf status sessions --json')).result)).toMatchObject([
      { canAllWrite: false, services: [{ state: 'stuck' }, { region: away, service: 'web', state: 'follows' }] },
    ]);
    expect(await gdf('gdf ready sessions')).toMatchObject(saying(1, /Blocker: RestartStuck/));
    expect(await sentencesOf()).toMatch(/web in us-east-1 is stuck.*\n.*web in us-west-2 has the new endpoint/);

    await gdf(`gdf switchover sessions --region ${home} --wait`);
    const run = /Execution: \S+:(\S+)(?![\s\S]*Execution:)/.exec(moved.text)?.[1];
    expect(await sentencesOf(` --run ${run}`)).toMatch(
      /us-east-1 is in an unknown state.*\n.*us-west-2 has the new endpoint/,
    );
    expect(await sentencesOf()).toMatch(/us-west-2 is restarting/);
  }));

test('a game day starts only if the services would pick up the endpoint, waits for them, and fails back if one is stuck', () =>
  told({ shape: 'game-days', ecsServices: true }, async ({ advance, ecs }, gdf) => {
    ecs.change(ecs.web(home), { controller: 'CODE_DEPLOY' });
    await advance(2 * minuteMs);
    const ready = await gdf('gdf ready sessions');
    expect(ready).toMatchObject(
      saying(1, /CODE_DEPLOY deployment controller.*Not ready: the ECS services of sessions in us-east-1/s),
    );
    expect(ready.text).not.toContain('Ready for a failover');
    expect(await gdf('gdf game-day --dry-run')).toMatchObject(saying(1, /RestartWouldFail in us-east-1/));

    ecs.change(ecs.web(home), { controller: 'ECS' });
    await advance(2 * minuteMs);
    const passed =
      /AwaitServices +the ECS services picked up the new endpoint.*WatchSoak.*MoveHome.*AwaitServices +the ECS services picked up the new endpoint/s;
    expect(await gdf('gdf game-day --soak 0')).toMatchObject(saying(0, passed));

    await advance(5 * minuteMs);
    ecs.change(ecs.web(home), { runTask: failingTask });
    const failed = await gdf('gdf game-day');
    expect(failed).toMatchObject(saying(1, /is stuck[^\n]*\n[^\n]*MoveHome.*passed: the primary is at home again/s));
  }));

test('the services of a cache are restarted when a restore moves its clients', () =>
  told({ shape: 'spares', ecsServices: true }, async ({ advance }, gdf) => {
    await advance(10 * minuteMs);
    expect(await gdf('gdf restore catalog --fresh')).toMatchObject(
      saying(0, /services will keep writing to catalog-use1 until they restart/),
    );
    expect(await gdf('gdf status catalog')).toMatchObject(saying(1, /production\/web +us-east-1 +restarting/));
    await advance(5 * minuteMs);
    expect(await gdf('gdf status catalog')).toMatchObject(saying(0, /production\/web +us-east-1 +follows/));
    expect((await gdf('gdf report catalog --json')).result).toContain('Restart of the ECS services');
  }));

test("a restore's report covers the whole outage, even after the journal has dropped it", () =>
  told({ shape: 'spares', ecsServices: true }, async ({ advance, network }, gdf) => {
    await advance(10 * minuteMs);
    network.blackout(home);
    await advance(6 * minuteMs);
    expect(await gdf(`gdf restore catalog --region ${away}`)).toMatchObject({ status: 0 });
    await advance(30 * minuteMs);
    const { origin, stages } = JSON.parse((await gdf('gdf report catalog --json')).result);
    expect(origin.what).toBe('the first failed health check');
    expect(stages[0].ms).toBeGreaterThan(4 * minuteMs);
    expect(stages.at(-1).what).toBe('Restarting the ECS services');
  }));

test('gdf status shows later changes to a service that had picked up the new endpoint', () =>
  told({ ecsServices: true }, async ({ advance, ecs, see }, gdf) => {
    const status = async (minutes: number) => {
      await advance(minutes * minuteMs);
      return gdf('gdf status sessions');
    };
    const { secrets = {} } = { ...ecs.getState(ecs.web(away))?.settings };
    const environment = { SESSIONS_HOST: see.host(home) };
    await advance(3 * minuteMs);
    ecs.release(ecs.web(away), { secrets: {}, environment });
    expect(await status(4)).toMatchObject(
      saying(
        0,
        /would not pick up the next endpoint change.*us-west-2: RestartWouldFail: production\/web does not read/s,
      ),
    );
    ecs.release(ecs.web(away), {
      secrets,
      environment: { QUEUE_URL: `rediss://:an-invented-password@${see.host(home)}` },
    });
    await gdf(`gdf switchover sessions --region ${away}`);
    const beside = await status(6);
    expect(beside).toMatchObject(
      saying(0, /us-west-2 +follows .*, but QUEUE_URL of its container web has the hard-coded host/),
    );
    expect(JSON.stringify([beside, see.pages(away)])).not.toContain('an-invented-password');

    ecs.release(ecs.web(away), { secrets: {}, environment });
    expect(await status(1.5)).toMatchObject(saying(1, /us-west-2 +stuck +the task definition does not read the host/));
    await advance(20 * minuteMs);
    ecs.release(ecs.web(away), { secrets, environment: {} });
    expect(await status(1.5)).toMatchObject(saying(1, /us-west-2 +restarting/));
    expect(await status(4)).toMatchObject(saying(0, /Nothing to do.*us-west-2 +follows/s));
    expect(ecs.restarts(away)).toHaveLength(1);

    for (const region of [home, away]) ecs.change(ecs.web(region), { desiredCount: 0 });
    expect(await status(3)).toMatchObject(
      saying(
        0,
        /^sessions +The cache accepts writes: [^.]+\. Cannot confirm that any configured ECS service .*\n.*scale it up in us-west-2/,
      ),
    );
  }));

test.each([
  ['default', ['gdf approve --all', 'gdf approve sessions']],
  ['spares', ['gdf restore --all --empty']],
] as const)('in the shape %s, %j name the services in the target Region that have no tasks', (shape, commands) =>
  told({ shape, ecsServices: true }, async ({ advance, ecs, network }, gdf) => {
    await advance(2 * minuteMs);
    network.blackout(home);
    await advance(5 * minuteMs);
    for (const command of commands) expect((await gdf(`${command} --dry-run`)).text).not.toContain('no tasks');
    ecs.change(ecs.web(away), { desiredCount: 0 });
    await advance(3 * minuteMs);
    for (const command of commands)
      expect(await gdf(`${command} --dry-run`)).toMatchObject(saying(0, /in us-west-2 have no tasks: production\/web/));
  }),
);

const blocker = 'RestartWouldFail in us-west-2: production/web does not exist';
const promise = /endpoints? restarts?|set to restart|until they restart, within/;

test.each([
  ['default', ['switchover sessions', `move --region ${away}`], ['approve --all --dry-run', 'approve sessions']],
  ['spares', ['restore catalog --fresh', `move --region ${away}`], ['restore --all --dry-run', 'restore catalog']],
] as const)('in the shape %s, pages and gdf name a missing service and promise no restart', (shape, plans, commands) =>
  told({ shape, ecsServices: true }, async ({ advance, datastore, ecs, network, see }, gdf) => {
    ecs.removeService(ecs.web(away));
    if (shape === 'spares') await gdf('gdf backup catalog');
    await advance(5 * minuteMs);
    expect((await gdf(`gdf status ${datastore}`)).text).toMatch(/us-west-2 +unchanged .*would not pick up/);
    const texts: string[] = [];
    for (const plan of plans) texts.push((await gdf(`gdf ${plan} --dry-run`)).text);
    network.blackout(home);
    await advance(6 * minuteMs);
    for (const command of commands) texts.push((await gdf(`gdf ${command}`)).text);
    await advance(2 * minuteMs);
    const pages = see.pages(away).filter(({ detail }) => /^(APPROVE|FAILED OVER|RESTORED)/.test(`${detail?.subject}`));
    expect(pages).not.toEqual([]);
    texts.push(...pages.map(({ detail }) => String(detail?.message)));
    expect(texts.filter((text) => !text.includes(blocker) || promise.test(text))).toEqual([]);
  }),
);

test('gdf status gives no all-clear beside a service without a path', () =>
  told({ shape: 'default', ecsServices: true }, async (_, gdf) => {
    for (const command of ['gdf status', 'gdf status sessions'])
      expect(await gdf(command)).toMatchObject(saying(0, /^(?!.*Nothing to do).*may have no network path/s));
  }));
