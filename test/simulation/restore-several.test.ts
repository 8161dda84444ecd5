import { expect, test } from '@jest/globals';
import { startRun } from '../../cli/runs/start-run.ts';
import { minuteMs } from '../../functions/shared/time.ts';
import { backUpAll, initDefaults } from '../stage/nights.ts';
import { shortenDelays, withApplication } from './moving-application.ts';
import { afterNextStart, loseHome, offered, outcomesOf, regionsInUse, restoresIn } from './several-caches.ts';
import { away, home, saying, told } from './with-gdf.ts';

const starts = { operation: 'StartExecution', from: 'outside' } as const;

test('all caches get the backups that were shown, within 45 s of the slowest restore, and fail back only once', () =>
  told('caches', async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    expect(await gdf('gdf restore --all --test')).toMatchObject(saying(0, /passed for 3 of 3/));
    await loseHome(stage);
    const began = stage.now();
    const rows = JSON.parse((await gdf('gdf restore --all --json')).result);
    expect(regionsInUse(stage)).toEqual([away, away, away]);
    const durations: number[] = [];
    for (const { runs } of rows) {
      expect(runs.restore.asked).toEqual({ backup: runs.dryRun.backup });
      durations.push(Date.parse(runs.restore.closedAt) - Date.parse(runs.restore.openedAt));
    }
    expect(stage.now() - began).toBeLessThan(Math.max(...durations) + 45_000);
    // The operator may not have seen the steps that follow a restore.
    expect(await gdf('gdf restore --all')).toMatchObject(saying(0, /reachesOthers.*Restart your app.*Terraform/s));

    stage.network.heal(home);
    await stage.advance(5 * minuteMs);
    expect(await gdf(`gdf restore --all --existing --region ${home}`)).toMatchObject(saying(0, /specify them by name/));
    const goHome = `gdf move --region ${home} --keep-writing`;
    const moved = await gdf(goHome);
    expect(moved).toMatchObject(saying(0, /gdf cleanup.*All 3 caches are in us-east-1/s));
    await stage.advance(2 * minuteMs);
    expect((await gdf('gdf ready')).text).toMatch(/^(?!.*--test).*A test cannot start/s);
    expect(await gdf(goHome)).toMatchObject(saying(0, /(already there.*){3}/s));
  }));

test('during a network partition, caches are restored only if an operator chooses that in two steps', () =>
  told('caches', async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    stage.network.cut(home, away);
    await stage.advance(3 * minuteMs);
    const refusal = saying(
      1,
      /skipped: it is accepting writes.*gdf detects that the cache in us-east-1 still has its data/s,
    );
    expect(await gdf(`gdf restore catalog legacy --region ${away}`)).toMatchObject(refusal);
    const refused = await gdf(`gdf restore --all --region ${away}`);
    expect(refused).toMatchObject(refusal);
    expect(restoresIn(stage)).toEqual([]);
    const created = await gdf(offered(refused, 'To create the cluster'));
    expect(await gdf('gdf restore --all --existing')).toMatchObject(refusal);
    expect(regionsInUse(stage)).toEqual([home, home, home]);
    expect(await gdf(offered(created, 'To move the clients'))).toMatchObject(
      saying(0, /lose any data that exists only.*3 of 3/s),
    );
  }));

test('a failed dry run and a failed start do not stop other caches, and repeating the command finishes the job', () =>
  told('caches', async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    await loseHome(stage);
    stage.faults.add({ ...starts, nth: 1 }, { kind: 'deny' });
    stage.faults.add({ ...starts, nth: 4 }, { kind: 'deny' });
    const first = await gdf('gdf restore --all --json');
    expect(first).toMatchObject(saying(1, /StartExecution.*Skipped: catalog\. Not done: legacy\./s));
    expect(first.text).toMatch(/legacy +not started.*StartExecution.* s {2}carts +restored/s);
    expect(outcomesOf(first)).toEqual({ catalog: 'skipped', legacy: 'failed', carts: 'restored' });
    const second = await gdf('gdf restore --all --json');
    expect(outcomesOf(second)).toEqual({ catalog: 'restored', legacy: 'restored', carts: 'unchanged' });
  }));

test('--all restores a dead cache at home, but neither a full nor a deleted one', () =>
  told('caches', async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    stage.caches.nemesis.ail({ ...stage.caches.clusterIn(home), nodes: 'all' }, 'oom');
    stage.of('legacy').caches.kill(home);
    await stage.of('carts').people.deleteCluster(home);
    await stage.advance(10 * minuteMs);
    expect(await gdf('gdf restore --all')).toMatchObject(
      saying(1, /catalog .*it still has its data\nlegacy +us-east-1 .*restored\ncarts .*its cluster was deleted/),
    );
  }));

test('gdf does not follow a run with --keep-clients as a restore, and --all --existing moves the rest', () =>
  told('caches', async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    await loseHome(stage);
    const creating = gdf('gdf restore --all --keep-clients');
    await stage.advance(minuteMs);
    expect(await gdf('gdf restore catalog legacy')).toMatchObject(saying(0, /Restored 2 of 2/));
    expect(regionsInUse(stage)).toEqual([away, away, home]);
    expect(await gdf(offered(await creating, 'To move the clients'))).toMatchObject({ status: 0 });
    expect(regionsInUse(stage)).toEqual([away, away, away]);
  }));

test('after Ctrl-C, only the tests that have not begun are offered', () =>
  told('caches', async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    const interrupted = await gdf('gdf restore --all --test', afterNextStart(stage));
    expect(await gdf(offered(interrupted, 'To start the others'))).toMatchObject(saying(0, /passed for 2 of 2/));
  }));

test('a single restore offers its own command after --dry-run, but not before its prompt', () =>
  told('spares', async (stage, gdf) => {
    await backUpAll(stage, gdf);
    await loseHome(stage);
    expect((await gdf('gdf restore catalog --dry-run')).text).toContain('To restore it:');
    expect((await gdf('gdf restore catalog')).text).not.toContain('To restore it');
  }));

test('gdf evacuate lists the restarts, prints one command for the caches, and keeps --by in its override', () =>
  told({ ...initDefaults, profile: 'economy', shape: 'seven', ecsServices: true }, async (_, gdf) => {
    expect(await gdf('gdf restore catalog accounts')).toMatchObject(saying(2, /^accounts is a datastore/));
    const plan = await gdf(`gdf evacuate ${home} --failover --by ada --dry-run`);
    expect(offered(plan, 'To move them')).toMatch(/^gdf move( \w+){5} --region us-west-2 --dry-run$/);
    expect(plan.text).toMatch(/gdf evacuate .*--override .*--by ada/);
    const overridden = await gdf(`${offered(plan, 'To override')} --dry-run`);
    expect(overridden.text).toMatch(/restart.*\n {2}production\/web in us-east-1, for \w+, \w+/);
  }));

test('without --failover, gdf evacuate starts nothing, and names the gdf move command that works', () =>
  withApplication(async (stage, gdf) => {
    const { status, text } = await gdf(`gdf evacuate ${home}`);
    expect([status, stage.see.executions().filter(({ name }) => name.includes('sessions'))]).toEqual([2, []]);
    const [, move = ''] = /^[^\n]*add --failover\. For a planned move, run: \S*(gdf move .*)$/.exec(text) ?? [];
    expect(await gdf(move)).toMatchObject(saying(0, /sessions +switchover.*legacy +backup/s));
  }));

test('in an outage, gdf evacuate prints the command that restores the caches, without running it', () =>
  withApplication(async (stage, gdf) => {
    await loseHome(stage);
    const lost = await gdf(`gdf evacuate ${home} --failover`);
    expect(restoresIn(stage)).toEqual([]);
    expect(await gdf(offered(lost, 'To move them'))).toMatchObject(saying(0, /Restored 2 of 2/));
  }));

test('--all restores the caches of a lost Region while the checks of the other Region have stopped', () =>
  told('spares', async (stage, gdf) => {
    await backUpAll(stage, gdf);
    await loseHome(stage);
    stage.functions.setSchedule(away, 'WatchCaches', false);
    await stage.advance(12 * minuteMs);
    expect(await gdf('gdf restore --all')).toMatchObject(saying(0, /Restored 1 of 1/));
  }));

test('a check that began before a restore ended does not make the cache look down again', () =>
  told('spares', async (stage, gdf) => {
    await backUpAll(stage, gdf);
    await loseHome(stage);
    stage.functions.setSchedule(away, 'WatchCaches', false);
    stage.network.route53('up');
    const restored = gdf('gdf restore catalog');
    await stage.next('the last step', ({ name }) => name === 'PublishCache', { within: 10 * minuteMs });
    stage.faults.add({ function: 'WatchCaches', operation: 'Invoke' }, { kind: 'slow', ms: 5000 });
    await Promise.all([restored, stage.functions.invoke(away, 'WatchCaches', {})]);
    expect(stage.see.incident(away).outage?.downSince).toBeUndefined();
  }));

test('the result does not repeat advice for a skipped cache, because it may be hours old', () =>
  told('caches', async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    await loseHome(stage);
    stage.faults.add({ ...starts, nth: 1 }, { kind: 'deny' });
    const { text, result } = await gdf('gdf restore --all');
    expect(text).toContain('StartExecution');
    expect(result).toMatch(/^(?!.*StartExecution).*catalog .*skipped.*gdf status catalog\n/s);
  }));

test('two commands that start a run of one cache in the same millisecond both start it', () =>
  told('caches', async (stage) => {
    const workflow = { region: away, stateMachine: 'restore' };
    const arns = await Promise.all(
      [1, 2].map(() => startRun(stage.session, workflow, { cache: 'carts', dryRun: true })),
    );
    expect(new Set(arns).size).toBe(2);
  }));

test('gdf report does not claim that an unreachable Region has no runs', () =>
  told('spares', async (stage, gdf) => {
    await loseHome(stage);
    expect(await gdf('gdf report catalog')).toMatchObject(saying(2, /could not read the journal in us-east-1/));
  }));

test('a dry run during a restore says to wait, and does not report that nothing was found', () =>
  told('caches', async (stage, gdf) => {
    await backUpAll(stage, gdf);
    await loseHome(stage);
    await gdf('gdf restore legacy', afterNextStart(stage));
    const { result } = await gdf('gdf restore legacy --dry-run');
    expect(result).toMatch(/Wait for the running restore.*Dry run: another restore is already running/s);
    expect(result).not.toContain('found no problems');
  }));

test('if a restored cluster fails at once, its outage does not get the start time of the previous one', () =>
  told('cache', async (stage, gdf) => {
    await gdf('gdf backup catalog');
    await stage.advance(5 * minuteMs);
    await loseHome(stage);
    await stage.advance(3 * minuteMs);
    await gdf('gdf restore catalog');
    const failedAt = stage.now();
    stage.caches.kill(away);
    await stage.advance(6 * minuteMs);
    const { outage } = stage.see.incident(away);
    expect(Date.parse(String(outage?.since))).toBeGreaterThanOrEqual(failedAt);
    expect(outage?.incidents).toEqual(['ALARM']);
  }));

test('before they prompt, gdf evacuate warns of a missing network path, and gdf approve --all shows the expected loss', () =>
  told('default', async (stage, gdf) => {
    const override = '--override DataStillArriving,TooFewConfirmations,NotPersistent';
    expect((await gdf(`gdf evacuate ${home} --failover ${override} --dry-run`)).text).toMatch(
      /sessions: Applications in us-east-1 .*network path/,
    );
    stage.network.blackout(home);
    await stage.advance(4 * minuteMs);
    const [, expected] = /Expected loss: (about \d+ s)/.exec(JSON.stringify(stage.see.pages())) ?? [];
    expect((await gdf('gdf approve --all --dry-run')).text).toContain(`${expected}, at most `);
  }));
