import { deepStrictEqual, match, ok } from 'node:assert/strict';
import type { BackupReport } from '../../functions/contract/backup-run.ts';
import type { RestoreReport } from '../../functions/contract/restore.ts';
import type { Entry } from '../../sandbox/history.ts';
import type { Scenario, Stage } from '../stage/stage.ts';
import { failOverPrimary, hour, minute, untilPaged } from './moves.ts';

const [home, away] = ['us-east-1', 'us-west-2'];
const testCluster = { region: away, id: 'restore-test-catalog' };
const test = { test: true };
const pace = { writeEveryMs: minute, lookEveryMs: minute };

type Input = Readonly<Record<string, unknown>>;

const start = (stage: Stage, input: Input = {}, { region = away, workflow = 'restore' } = {}) =>
  stage.people.start(region, { datastore: undefined, cache: 'catalog', ...input }, { workflow });

const closed = async <Report = RestoreReport>(stage: Stage, type = 'Restore Closed'): Promise<Report> => {
  const isClosed = ({ kind, name, detail }: Entry) =>
    kind === 'effect' && name === 'events:PutEvents' && JSON.stringify(detail).includes(type);
  return Object((await stage.next(type, isClosed, { within: hour })).detail).detail;
};

const run = async (stage: Stage, input?: Input): Promise<RestoreReport> => {
  await start(stage, input);
  return closed(stage);
};

/** Speeds up ElastiCache and creates a backup. */
const backUp = async (stage: Stage, { region = home, cache = 'catalog' } = {}): Promise<BackupReport> => {
  const delays = { snapshot: 1000, exportSnapshot: 1000, createCluster: 45_000, deleteCluster: 1000 };
  Object.assign(stage.elasticache.delays, delays);
  await start(stage, { cache }, { region, workflow: 'backup' });
  const report = await closed<BackupReport>(stage, 'Backup Closed');
  await stage.advance(minute);
  return report;
};

/** Only the caches under `backups` matter here, and the checks of the datastore cost most of the time. */
const withoutDatastore = (stage: Stage): (() => void) => {
  const turn = (enabled: boolean): void => {
    for (const region of stage.regions)
      for (const name of ['Probe', 'Reconcile']) stage.functions.setSchedule(region, name, enabled);
  };
  turn(false);
  return () => turn(true);
};

/** Runs the next `MeasureBackups` pass without waiting for it. */
const turn = async (stage: Stage): Promise<void> => {
  await stage.functions.invoke(away, 'MeasureBackups', {});
  await stage.advance(2000);
};

const untilRemoved = (stage: Stage): Promise<void> =>
  stage.until('the test cluster to be gone', () => !stage.elasticache.status(testCluster), { within: 7 * minute });

const calls = ({ history }: Stage, name: string): readonly Input[] =>
  history.entries.flatMap((entry) =>
    entry.kind === 'call' && entry.name === name ? [Object(entry.detail?.input)] : [],
  );

const subjects = (stage: Stage): readonly string[] =>
  stage.see
    .pages()
    .flatMap(({ detail }) => (String(detail?.subject).includes('catalog') ? [String(detail?.subject)] : []));

const scenario = ({ play, ...rest }: Scenario): Scenario => ({
  shape: 'backups',
  profile: 'economy',
  pace,
  expect: { promotions: 0 },
  ...rest,
  play: async (stage) => {
    const resume = withoutDatastore(stage);
    await play(stage).finally(resume);
  },
});

export const restoreTests: readonly Scenario[] = [
  scenario({
    name: 'restore-test-passes',
    about:
      'Two operators concurrently test a restore of a cluster-mode cache with a password: one cluster is created as in a real restore, nothing is published or paged, and the cluster is deleted.',
    shape: 'sharded-backups',
    play: async (stage) => {
      await backUp(stage);
      const changes = () =>
        JSON.stringify(['ssm:PutParameter', 'route53:ChangeResourceRecordSets'].map((name) => calls(stage, name)));
      const before = changes();
      match(
        JSON.stringify(await run(stage, { dryRun: true })),
        /only a restore test can verify.*RestoreUntested|RestoreUntested.*only a restore test/,
      );
      await Promise.all([start(stage, test), start(stage, test)]);
      const [first, second] = [await closed(stage), await closed(stage)];
      deepStrictEqual([first.outcome, second.outcome, second.keys], ['yielded', 'passed', 20]);
      ok(second.measured?.isDataProven && second.measured.rtoSeconds >= 45 && second.measured.rpoSeconds >= 60);
      await untilRemoved(stage);
      deepStrictEqual([changes(), subjects(stage)], [before, ['DRY RUN, nothing changed: catalog in us-west-2']]);
      deepStrictEqual((await run(stage, { dryRun: true })).findings, []);

      await run(stage);
      const orders = calls(stage, 'elasticache:CreateReplicationGroup').map((order) => ({
        ...order,
        ReplicationGroupId: '',
        ReplicationGroupDescription: '',
      }));
      deepStrictEqual(orders.at(-1), orders[0]);
    },
  }),
  scenario({
    name: 'restore-test-dies',
    about:
      'Tests are stopped in each state, and one fails to create its cluster: no cluster is left behind, and the failure is paged.',
    play: async (stage) => {
      await backUp(stage);
      for (const afterMs of [0, 1500, 10_000, 40_000, 55_000]) {
        const execution = await start(stage, test);
        await stage.advance(afterMs);
        await stage.people.stop(execution);
        await turn(stage);
        await stage.advance(Math.max(0, 50_000 - afterMs));
        await turn(stage);
        deepStrictEqual(stage.elasticache.status(testCluster), undefined);
      }
      stage.elasticache.behaviour.creation = 'create-failed';
      deepStrictEqual((await run(stage, test)).outcome, 'failed');
      await untilRemoved(stage);
      deepStrictEqual(subjects(stage), ['HELP: catalog in us-west-2: restore test failed']);
    },
  }),
  scenario({
    name: 'restore-during-a-test',
    about:
      "A cache's Region goes down during a test, and its recovery Region has never copied the parameter: the real restore starts immediately and takes over the DNS record. The test yields.",
    play: async (stage) => {
      await backUp(stage);
      stage.elasticache.delays.createCluster = 2 * minute;
      await start(stage, test);
      await stage.advance(10_000);
      stage.functions.setSchedule(away, 'WatchCaches', false);
      await stage.people.putParameter(away, '/failover/catalog/endpoint', undefined);
      stage.network.route53('up');
      stage.network.blackout(home);
      stage.elasticache.delays.createCluster = 45_000;
      await start(stage);
      const [yielded, restored] = [await closed(stage), await closed(stage)];
      deepStrictEqual([yielded.outcome, restored.outcome, restored.degraded], ['yielded', 'restored', []]);
      ok(Date.parse(restored.closedAt) - Date.parse(restored.openedAt) < 90_000);
      stage.functions.setSchedule(away, 'WatchCaches', true);
      stage.network.heal(home);
      await untilRemoved(stage);
    },
  }),
  scenario({
    name: 'restore-would-fail',
    about:
      "An unrelated cluster has the test's name, and a restore's prerequisites are missing: the dry run lists them, and they are paged once before any outage. The unrelated cluster is kept.",
    play: async (stage) => {
      await backUp(stage);
      const { behaviour } = stage.elasticache;
      const { kmsKey = '', securityGroups: [group = ''] = [] } = stage.config.backups?.catalog?.restore[away] ?? {};
      behaviour.resourceFaults = { [kmsKey]: 'unfit', [group]: 'absent', caches: 'unfit', 'valkey 8.0': 'absent' };
      stage.elasticache.addReplicationGroup(testCluster);
      const { obstacles } = await run(stage, { dryRun: true });
      match(obstacles.join('\n'), /one Availability Zone.*\n.*no security group sg-.*\n.*valkey 8\.0.*\n.*Disabled/);
      match((await run(stage, test)).reason, /was not created by a restore test/);
      await turn(stage);
      await untilPaged(stage, 'DIFFERENCE: catalog in us-west-2: RestoreWouldFail', 16 * minute);
      behaviour.resourceFaults = {};
      await turn(stage);
      deepStrictEqual(subjects(stage).slice(2).sort(), [
        'DIFFERENCE: catalog in us-west-2: RestoreWouldFail',
        'DIFFERENCE: catalog in us-west-2: TestClusterLeft',
        'OK: catalog in us-west-2: RestoreWouldFail resolved',
      ]);
      deepStrictEqual(calls(stage, 'elasticache:DeleteReplicationGroup'), []);
    },
  }),
  scenario({
    name: 'restore-test-lacks-a-permission',
    about:
      'The role that creates clusters is restricted by name to the default parameter groups: a dry run cannot detect this, but the test reports the missing permission.',
    play: async (stage) => {
      await backUp(stage);
      const named = ['replicationgroup:*', 'cluster:*', 'subnetgroup:*', 'parametergroup:default.*'];
      const Resource = named.map((each) => `arn:aws:elasticache:${away}:${stage.config.account}:${each}`);
      const Statement = [{ Effect: 'Allow', Action: 'elasticache:CreateReplicationGroup', Resource }];
      const from = { region: away, function: 'CreateCluster' };
      stage.withdraw(from, ({ sid }) => sid === 'RestoreClusters', { Version: '2012-10-17', Statement });
      deepStrictEqual((await run(stage, { dryRun: true })).obstacles, []);
      match((await run(stage, test)).reason, /elasticache:CreateReplicationGroup on resource: \S+parametergroup:\*/);
      // A run records its result just after its event.
      await stage.advance(1000);
      match((await run(stage, { dryRun: true })).notes.join(), /RestoreTestFailed/);
    },
    expect: { promotions: 0, pages: ['a real restore would probably fail too'] },
  }),
  {
    name: 'backups-follow-the-primary',
    about:
      "A datastore's cluster is also backed up. After a failover, the new primary is backed up instead of the old one.",
    shape: 'sharded-backups',
    play: async (stage) => {
      deepStrictEqual((await backUp(stage, { cache: 'archive', region: away })).outcome, 'elsewhere');
      await failOverPrimary(stage);
      const { outcome, keys = 0 } = await backUp(stage, { cache: 'archive', region: away });
      ok(outcome === 'complete' && keys >= 20);
      stage.network.heal(home);
      deepStrictEqual((await backUp(stage, { cache: 'archive' })).outcome, 'elsewhere');
    },
    expect: { promotions: 1 },
  },
];
