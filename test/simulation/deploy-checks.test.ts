import { afterEach, expect, jest, test } from '@jest/globals';
import type { GroupPair } from '../../cli/inspect/groups/comparison.ts';
import { compareParameterGroups } from '../../cli/inspect/groups/parameter-groups.ts';
import { terminal } from '../../cli/output/terminal.ts';
import { checkDeployment } from '../../cli/setup/deploy/check-deployment.ts';
import { checkCacheWrite } from '../../cli/setup/deploy/check-writes.ts';
import { readRestoredClusters } from '../../cli/setup/destroy/read-clusters.ts';
import { assertNoRuns } from '../../cli/setup/destroy/read-stacks.ts';
import { names } from '../../functions/contract/names.ts';
import { hourMs, minuteMs } from '../../functions/shared/time.ts';
import type { History } from '../../sandbox/history.ts';
import { sessionIn } from '../stage/actors/session.ts';
import { withOnlyBackups } from './only-backups.ts';
import { away, home, saying, told } from './with-gdf.ts';
import type { SimulatedWorld } from './world.ts';

const deploy = 'gdf deploy --sandbox';

const countSnapshots = ({ entries }: History): number =>
  entries.filter(({ kind, name }) => kind === 'call' && /^elasticache:Create\w*Snapshot$/.test(name)).length;

/** Starts a new deployment. Its daily backups are off, so that only the first backup counts. */
const startChecks = (world: SimulatedWorld) => {
  const { schedules } = world.services;
  for (const spec of schedules.list()) if (spec.timesOfDayMs) schedules.add({ ...spec, enabled: false });
  jest.spyOn(terminal, 'printMessage').mockReturnValue(undefined);
  world.start();
  return checkDeployment({ ...sessionIn(world), output: 'json' });
};
afterEach(() => void jest.restoreAllMocks());

test.each([0, 2.9])("a first deployment waits for the schedule's backup, which starts after %d minutes", (minutes) =>
  withOnlyBackups(async (world, pass) => {
    const checks = startChecks(world);
    await pass(minutes);
    const { schedules } = world.services;
    for (const { name, region, targetArn, timesOfDayMs } of schedules.list())
      if (targetArn.endsWith(`:${names.backup}`) && !timesOfDayMs) await schedules.fire(name, region);
    expect(await checks).toMatchObject([
      { check: 'write', passed: true },
      { check: 'backup', passed: true, detail: `the backup catalog-20261123080${Math.floor(minutes)} is in ${away}` },
    ]);
    await pass(10);
    expect(countSnapshots(world.history)).toBe(1);
  }),
);

test('gdf takes the first backup if the schedule has not', () =>
  withOnlyBackups(async (world) => {
    expect(await startChecks(world)).toMatchObject([{ passed: true }, { passed: true }]);
    expect(countSnapshots(world.history)).toBe(1);
  }));

test('a backup that fails is reported with its cause', () =>
  withOnlyBackups(async (world) => {
    world.faults.add({ operation: 'CreateSnapshot' }, { kind: 'deny' });
    expect(await startChecks(world)).toMatchObject([
      { passed: true },
      { passed: false, detail: expect.stringContaining('CreateSnapshot') },
    ]);
  }));

test.each(['sharded-backups', 'caches', 'default'] as const)(
  'checking %s again takes no backup and pages nobody',
  (shape) =>
    told(shape, async (stage, gdf) => {
      expect(await gdf(deploy)).toMatchObject(saying(0, /accepts writes in us-east-1.*checklist.*Next, /s));
      const count = () => [
        countSnapshots(stage.history),
        stage.history.entries.filter(({ kind }) => kind === 'notice').length,
      ];
      await stage.advance(5 * minuteMs);
      const before = count();
      expect(JSON.parse((await gdf(`${deploy} --json`)).result)).toMatchObject({ outcome: 'verified' });
      expect(count()).toEqual(before);
    }),
);

test.each(['cache', 'default'] as const)('in %s, a write from before the deployment does not count', (shape) =>
  told(shape, async (stage, gdf) => {
    stage.caches.kill(home);
    expect(await gdf(deploy)).toMatchObject(saying(1, /no test write is confirmed.*The stacks stay deployed/s));
    expect(await gdf(`${deploy} --skip-checks`)).toMatchObject(saying(0, /Nothing was tested/));
  }),
);

test("the test write needs the functions' access to the password, and not the user's", () =>
  told('cache', async (stage, gdf) => {
    stage.faults.add({ operation: 'GetSecretValue', from: 'outside' }, { kind: 'deny' });
    expect(await gdf(deploy)).toMatchObject({ status: 0 });
    stage.faults.add({ operation: 'GetSecretValue' }, { kind: 'deny' });
    expect(await gdf(deploy)).toMatchObject(saying(1, /no test write is confirmed.*the functions may read it/));
  }));

test('gdf deploy replaces a backup whose keys were not counted at most once, and only for a serverless cache', async () => {
  for (const [shape, added] of [
    ['serverless', 1],
    ['cache', 0],
  ] as const)
    await told(shape, async (stage, gdf) => {
      stage.faults.add({ operation: 'Invoke', function: 'OpenBackup' }, { kind: 'deny' });
      await stage.advance(10 * minuteMs);
      expect((await gdf('gdf backup catalog --json')).result).not.toContain('"keys"');
      const before = countSnapshots(stage.history);
      expect(await gdf(deploy)).toMatchObject({ status: 0 });
      expect(countSnapshots(stage.history)).toBe(before + added);
    });
});

test('a missing permission is reported without waiting', () =>
  told('cache', async (stage, gdf) => {
    stage.faults.add({ operation: 'StartExecution', from: 'outside' }, { kind: 'deny' });
    const start = stage.now();
    expect(await gdf(deploy)).toMatchObject(saying(1, /states:StartExecution/));
    expect(stage.now() - start).toBeLessThan(minuteMs);
  }));

test('gdf destroy does not start during a restore, and never offers to delete the cluster in use', () =>
  told('cache', async (stage, gdf) => {
    const { session, regions } = stage;
    const restoring = gdf(`gdf restore catalog --region ${away}`);
    await stage.next('a restore', ({ name }) => name === 'elasticache:CreateReplicationGroup', { within: hourMs });
    await expect(assertNoRuns(session, regions)).rejects.toThrow(`a restore run is in progress in ${away}`);
    await restoring;
    expect(await readRestoredClusters(session, regions)).toMatchObject({
      warnings: [expect.stringMatching(/While the stacks exist.*gdf cleanup catalog-usw2$/)],
      leftovers: [
        {
          removal: [/create-snapshot .* catalog-usw2-001 /, /available && .* delete-/].map((each) =>
            expect.stringMatching(each),
          ),
        },
      ],
    });
    await gdf(`gdf restore catalog --region ${away} --existing --accept`);
    const expectKept = async (words: string) =>
      expect(await readRestoredClusters(session, regions)).toEqual({
        warnings: [expect.stringContaining(words)],
        leftovers: [],
      });
    await expectKept('catalog use the restored cluster catalog-usw2');
    stage.faults.add({ service: 'ssm', region: away, from: 'outside' }, { kind: 'deny' });
    await expectKept('catalog may use');
  }));

test('a parameter group that no cluster uses yet is not reported as missing', () =>
  told('cache', async ({ session }) => {
    const [original, copy] = [home, away].map((region) => ({ region, name: 'unused' }));
    const pair = { cache: 'catalog', original, copy } as GroupPair;
    expect(await compareParameterGroups(session, [pair])).toEqual({ differences: [], actions: [], failures: [] });
  }));

// A denial that a function ignores still appears in CloudTrail, where it can trigger a security alert.
test("gdf deploy's test write makes no call that is denied, although its Region cannot restore the cache", () =>
  told('backups', async (stage) => {
    await stage.advance(3 * minuteMs);
    const checks = Object.entries(stage.session.config.backups ?? {}).map((entry) =>
      checkCacheWrite(stage.session, { entry, isLockedOut: false }),
    );
    expect(await Promise.all(checks)).toMatchObject([{ state: 'passed' }]);
    const calls = stage.history.entries.filter(({ kind }) => kind === 'call');
    expect(calls.filter(({ detail }) => /AccessDenied/.test(`${detail?.outcome}`))).toEqual([]);
  }));
