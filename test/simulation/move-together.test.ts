import { expect, test } from '@jest/globals';
import { minuteMs } from '../../functions/shared/time.ts';
import { failingTask, idleTask } from '../../sandbox/aws/services/ecs/model.ts';
import { backUpAll, collectIncidents, initDefaults } from '../stage/nights.ts';
import type { Stage } from '../stage/stage.ts';
import { back, locationsOf, once, out, shortenDelays, statusOf, withApplication } from './moving-application.ts';
import { offered, restoresIn } from './several-caches.ts';
import { away, home, saying, told } from './with-gdf.ts';

const switchoverCall = { service: 'elasticache', operation: 'FailoverGlobalReplicationGroup' } as const;
const stopped = `gdf move --region ${away} --writers-stopped`;
const isSwitching = (stage: Stage) => () => stage.see.isPaused(home);
const isCreating = (stage: Stage) => () => statusOf(stage, 'catalog-usw2') === 'creating';
const hasSwitched = (stage: Stage) => () => locationsOf(stage)[0] === away;

/** For a rule that applies to each backed-up cache by itself. One ECS service uses `catalog`. */
const withOneCache: typeof withApplication = (story) =>
  told({ shape: 'spares', ecsServices: true }, async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    await story(stage, gdf);
  });

const countRuns = (stage: Stage, cache: string) => restoresIn(stage).filter(({ name }) => name.includes(cache)).length;

/** Sends more writes to catalog than the health checks can, until the returned function is called. */
const keepWriting = (stage: Stage, keys: { prefix: string; ttlMs?: number; count?: number }): (() => void) => {
  let isWriting = true;
  const write = (): void => {
    if (!isWriting) return;
    stage.of('catalog').caches.store(home, keys.count ?? 50, keys);
    stage.after(minuteMs, write);
  };
  write();
  return () => {
    isWriting = false;
  };
};

test('a move needs a choice about the writers, and neither it nor a dry run changes anything without one', () =>
  withApplication(async (stage, gdf) => {
    const dryRun = await gdf(`gdf move catalog --region ${away} --dry-run`);
    expect(dryRun).toMatchObject(saying(0, /sessions +switchover +nothing.*legacy +backup.*web will have all its/s));
    expect([offered(dryRun, 'To keep'), offered(dryRun, 'To lose nothing')]).toEqual([
      `gdf move catalog --region ${away} --keep-writing --by ada`,
      `gdf move catalog --region ${away} --writers-stopped --by ada`,
    ]);
    expect(await gdf(`gdf move --region ${away}`)).toMatchObject(saying(2, /add --keep-writing or --writers-stopped/));
    expect(await gdf(`${out} --writers-stopped`)).toMatchObject(saying(2, /cannot be used with/));
    expect([locationsOf(stage), restoresIn(stage)]).toEqual([[home, home, home], []]);
  }));

test('one blocked or unreadable cache stops the whole move, and one failed switchover stops the backed-up caches', () =>
  told({ ...initDefaults, shape: 'large-application' }, async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    expect(await gdf(out)).toMatchObject(saying(1, /carts is unproven.*1 of 7 caches cannot move now/s));
    await gdf('gdf restore carts --test');
    const site = { service: 'elasticache', operation: 'DescribeServerlessCaches', from: 'outside' } as const;
    const mend = stage.faults.add(site, { kind: '500-before' });
    expect(await gdf(out)).toMatchObject(saying(1, /carts: us-\w+-\d could not be read.*nothing was started/s));
    expect([locationsOf(stage), restoresIn(stage).length]).toEqual([[home, home, home], 1]);

    mend();
    stage.faults.add({ ...switchoverCall, nth: 2 }, { kind: 'deny' });
    const split = /production\/web has its caches in two Regions.*To finish.*to move back.*2 of 7 caches/s;
    expect(await gdf(out)).toMatchObject(saying(1, split));
    expect(locationsOf(stage).slice(1)).toEqual([home, home]);
  }));

test('without listed services, the plan names the caches that a move by name would leave behind', () =>
  told('caches', async (stage, gdf) => {
    await backUpAll(stage, gdf);
    const plan = await gdf(`gdf move catalog --region ${away} --dry-run`);
    expect(plan).toMatchObject(saying(0, /will not move: legacy, carts in us-east-1\..*would move 1 cache/s));
    expect(offered(plan, 'If your application needs them')).toMatch(/^gdf move catalog legacy carts .*--dry-run/);
  }));

test('an isolated network blocks a move', () =>
  told('isolated', async (stage, gdf) => {
    await backUpAll(stage, gdf);
    expect(await gdf(out)).toMatchObject(saying(1, /isolated.*nothing was started/s));
  }));

test('a failed restore or a denied switchover moves no clients, and the same command then finishes the move', () =>
  withApplication(async (stage, gdf) => {
    const create = { service: 'elasticache', operation: 'CreateReplicationGroup', nth: 2 } as const;
    stage.faults.add(create, { kind: 'deny' });
    expect(await gdf(out)).toMatchObject(saying(1, /stopped before the cutover because of legacy/));
    const allow = stage.faults.add(switchoverCall, { kind: 'deny' });
    const denied = await gdf(`${out} --yes`, { typed: away });
    expect(denied).toMatchObject(saying(1, /catalog +us-east-1 +not started.*0 of 3 caches/s));
    expect(denied.text).not.toMatch(/Shift your traffic to/);
    expect(locationsOf(stage)).toEqual([home, home, home]);
    allow();
    await stage.advance(2 * minuteMs);
    expect((await gdf(`${offered(denied, 'To finish')} --yes`, { typed: away })).status).toBe(0);
    expect([locationsOf(stage), stage.ecs.restarts(away).length]).toEqual([[away, away, away], 1]);
  }));

test('an earlier cluster is published only after its own question, and --yes takes new backups instead', () =>
  withOneCache(async (stage, gdf) => {
    const interrupted = await gdf(out, { signal: once(stage, isCreating(stage), 20_000) });
    expect(interrupted).toMatchObject(saying(130, /has not moved any clients.*To continue, run: .*gdf move/));
    expect(await gdf(out)).toMatchObject(saying(1, /until catalog-usw2 has been deleted.*gdf cleanup catalog-usw2/s));
    await stage.advance(4 * minuteMs);
    stage.of('catalog').caches.store(home, 1, { prefix: 'later' });
    expect(await gdf(out)).toMatchObject(saying(0, /catalog-usw2 is from an earlier restore, with the data as of 20/));
    expect(stage.see.holds({ region: away, id: 'catalog-usw2-b' }, 'later:0')).toBe(true);
    expect(stage.of('catalog').see.published(away)?.primary).toMatch(/catalog-usw2-b/);
  }));

test('a command that is killed during a restore is continued without a second cluster, also if the run was stopped', () =>
  withApplication(async (stage, gdf) => {
    await gdf(out, { kill: once(stage, isCreating(stage), 20_000) });
    await stage.people.stop(restoresIn(stage).find(({ name }) => name.includes('legacy'))?.arn ?? '');
    expect(await gdf(`${out} --yes`, { typed: away })).toMatchObject(saying(0, /being created/));
    expect([locationsOf(stage), statusOf(stage, 'catalog-usw2-b')]).toEqual([[away, away, away], undefined]);
    expect([countRuns(stage, 'catalog'), countRuns(stage, 'legacy')]).toEqual([2, 3]);
    expect(JSON.stringify(stage.see.pages())).not.toMatch(/Decide which of the two clusters/);
  }));

test('the first Ctrl-C during the cutover waits for it, and the second leaves a split that the command repairs', () =>
  withApplication(async (stage, gdf) => {
    const deferred = await gdf(out, { signal: once(stage, isSwitching(stage)) });
    expect(deferred).toMatchObject(saying(1, /will finish the cutover first.*To keep waiting/s));
    expect(deferred.text).toMatch(/If a service's health check uses a cache.*--desired-count 0/s);
    expect(locationsOf(stage)).toEqual([away, away, away]);
    expect((await gdf(offered(deferred, 'To keep waiting'))).status).toBe(0);

    const isReturning = () => stage.see.isPaused(away);
    const twice = await gdf(back, { signal: [once(stage, isReturning), once(stage, isReturning, 5000)] });
    expect(twice).toMatchObject(saying(130, /may now be in two Regions/));
    await stage.advance(2 * minuteMs);
    expect(locationsOf(stage)).toEqual([home, away, away]);
    expect(await gdf(`${back} --yes`, { typed: home })).toMatchObject(saying(0, /All 3 caches are in us-east-1/));
  }));

test('after a failed switchover, no more of 13 start, and the result has the ways forward and back', () =>
  told({ ...initDefaults, shape: 'many' }, async (stage, gdf) => {
    const allow = stage.faults.add({ ...switchoverCall, nth: 2 }, { kind: 'deny' });
    const partial = await gdf(`gdf move --region ${away}`);
    expect(partial).toMatchObject(saying(1, /4 of 13 caches/));
    expect(partial.result.match(/not started/g)).toHaveLength(8);
    allow();
    await stage.advance(stage.elasticache.delays.promotionSettled);
    expect(await gdf(`${offered(partial, 'Or, to move back')} --dry-run`)).toMatchObject(saying(0, /move 4 caches/));
    expect(await gdf(offered(partial, 'To finish'))).toMatchObject(saying(0, /All 13 caches are in us-west-2/));
  }));

test('a service that would not pick up the new endpoints blocks a move, unless it is cut off from them anyway', () =>
  withApplication(async (stage, gdf) => {
    const planWithoutSecrets = async (region: string) => {
      stage.ecs.release(stage.ecs.web(region), { secrets: {}, environment: {} });
      await stage.advance(5 * minuteMs);
      return gdf(`${out} --dry-run`);
    };
    expect((await planWithoutSecrets(home)).status).toBe(0);
    const blocked = await planWithoutSecrets(away);
    expect(blocked).toMatchObject(saying(1, /host of sessions in us-west-2.*host of catalog.*3 of 3 caches cannot/s));
    expect(offered(blocked, 'To try again')).toMatch(/--dry-run/);
    expect(await gdf(offered(blocked, 'To move anyway'))).toMatchObject(saying(0, /Nothing changed/));
  }));

test('without a datastore, the traffic is shifted only after a cache has moved', () =>
  withOneCache(async (_, gdf) => {
    expect(await gdf(out)).toMatchObject(saying(0, /catalog +moved\n.*Shift your traffic/s));
  }));

test('a move leaves a datastore that has arrived meanwhile, and never offers a cluster from before the last cutover', () =>
  withApplication(async (stage, gdf) => {
    stage.elasticache.delays.createCluster = 5 * minuteMs;
    const moving = gdf(out);
    await stage.until('the restores start', () => restoresIn(stage).length === 2, { within: 10 * minuteMs });
    await stage.advance(minuteMs);
    expect((await gdf(`gdf switchover sessions --region ${away}`)).status).toBe(0);
    expect((await moving).status).toBe(0);

    shortenDelays(stage);
    await gdf('gdf backup catalog');
    await stage.advance(minuteMs);
    await gdf(`gdf restore catalog --keep-clients --region ${home}`);
    expect((await gdf(`${back} --dry-run`)).text).toMatch(/catalog-use1-b +writes after \d\d:/);
    await gdf(`gdf restore catalog --fresh --region ${away}`);
    expect(await gdf(`${back} --dry-run`)).toMatchObject(saying(1, /already exists in us-east-1/));
  }));

test('a copy whose keys have expired needs its own answer or --accept, before anything moves', () =>
  withApplication(async (stage, gdf) => {
    keepWriting(stage, { prefix: 'session', ttlMs: 2 * minuteMs, count: 2000 });
    const held = await gdf(out);
    expect(held).toMatchObject(saying(1, /catalog-usw2 holds less than half.*has not moved any clients/s));
    expect(locationsOf(stage)).toEqual([home, home, home]);
    expect(offered(held, 'To continue')).toMatch(/--keep-writing --accept/);
    expect((await gdf(`${out} --yes`, { typed: away })).status).toBe(0);
    expect(locationsOf(stage)).toEqual([away, away, away]);
  }));

test('a copy that falls below half during the cutover is published with --accept, and not without', () =>
  withApplication(async (stage, gdf) => {
    const grow = (region: string) => {
      const signal = once(stage, () => stage.see.isPaused(region));
      signal.addEventListener('abort', () => stage.of('catalog').caches.store(region, 2000, { prefix: region }));
    };
    grow(home);
    const partial = await gdf(out);
    expect(partial).toMatchObject(saying(1, /less than half.*catalog in us-east-1/s));
    expect(locationsOf(stage)).toEqual([away, home, away]);
    expect(offered(partial, 'To finish')).toMatch(/--accept/);
    await gdf(`${out} --yes`, { typed: away });
    grow(away);
    expect(await gdf(`${back} --accept`)).toMatchObject(saying(0, /Accepted: catalog-use1-b holds less than half/));
  }));

test('a service without tasks in the target Region gets its command at the cutover, and fails the move until it runs', () =>
  withOneCache(async (stage, gdf) => {
    stage.ecs.change(stage.ecs.web(away), { desiredCount: 0 });
    await stage.advance(2 * minuteMs);
    const scaleUp = /--region us-west-2 --cluster production --service web --desired-count 1\n\nCutting over/;
    expect(await gdf(out)).toMatchObject(saying(1, scaleUp));
    stage.ecs.change(stage.ecs.web(away), { desiredCount: 2, runTask: failingTask });
    expect(await gdf(out)).toMatchObject(saying(1, /web in us-west-2 has no running tasks.*cannot start the tasks/s));
    stage.ecs.change(stage.ecs.web(away), { runTask: idleTask });
    expect((await gdf(out)).status).toBe(0);
  }));

test('old tasks that ECS cannot replace fail the move, until the printed command has stopped them', () =>
  withOneCache(async (stage, gdf) => {
    stage.ecs.change(stage.ecs.web(home), {
      runTask: (task, reports) =>
        (/usw2/.test(JSON.stringify(task.environment)) ? failingTask : idleTask)(task, reports),
    });
    const scaleDown =
      /--region us-east-1 --cluster production --service web --desired-count 0.*Waiting up to.*not start your writers/s;
    expect(await gdf(stopped)).toMatchObject(saying(1, scaleDown));
    stage.ecs.change(stage.ecs.web(home), { desiredCount: 0 });
    expect(await gdf(stopped)).toMatchObject(saying(0, /start your writers\.$/));
  }));

test('without ECS services, a move ends only when every Region has the new endpoint, and warns about the way back', () =>
  told('cache', async (stage, gdf) => {
    await backUpAll(stage, gdf);
    const allow = stage.faults.add({ service: 'ssm', operation: 'PutParameter', region: home }, { kind: 'throttle' });
    once(stage, () => stage.see.published(away)?.primaryRegion === away, 2 * minuteMs).addEventListener('abort', allow);
    expect(await gdf(stopped)).toMatchObject(saying(0, /cannot be moved back.*network path.*Restart any clients/s));
    expect(stage.see.published(home)?.primaryRegion).toBe(away);
  }));

test.each([false, true])(
  'a move ends only when a slow DNS change has reached the clients; Ctrl-C: %s',
  (isInterrupted) =>
    told('cache', async (stage, gdf) => {
      await backUpAll(stage, gdf);
      stage.flag.stallChanges(minuteMs);
      const hasMoved = () => stage.see.published(away)?.primaryRegion === away;
      const result = await gdf(stopped, isInterrupted ? { signal: once(stage, hasMoved) } : {});
      expect(result.text.includes('will finish the cutover first')).toBe(isInterrupted);
      if (!isInterrupted) expect(result).toMatchObject(saying(0, /start your writers/));
      expect(stage.see.clusterAt(stage.flag.leadsTo())?.region).toBe(away);
    }),
);

test('the backed-up caches follow a datastore that has failed over, and nobody is woken again', () =>
  withApplication(async (stage, gdf) => {
    stage.caches.kill(home);
    await stage.advance(4 * minuteMs);
    expect(await gdf(out)).toMatchObject(saying(1, /sessions: A run is waiting for approval/));
    await gdf('gdf approve sessions');
    await stage.until('sessions has failed over', hasSwitched(stage), { within: 5 * minuteMs });
    await stage.advance(90_000);
    expect(offered(await gdf(`${back} --dry-run`), 'Or, to preview a move to us-west-2')).toMatch(/--dry-run/);
    const incidents = await collectIncidents(stage, async () => void (await gdf(out)));
    expect(locationsOf(stage)).toEqual([away, away, away]);
    expect(incidents.map(({ subject }) => subject)).toEqual([]);
  }));
