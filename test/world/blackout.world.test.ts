import { CloudWatchClient, SetAlarmStateCommand } from '@aws-sdk/client-cloudwatch';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { Redis } from 'ioredis';
import config from '../../failover.config.ts';
import { toRunRecordFromJournal } from '../../report/find-run.ts';
import { buildReport } from '../../report/main.ts';
import { readHistory } from '../../report/read-history.ts';
import { runDrillChecks } from '../../sandbox/drill/checks.ts';
import type { SessionClient } from '../../sandbox/drill/clients/session-client.ts';
import { type Clients, startClients } from '../../sandbox/drill/clients/start-clients.ts';
import { findDrillMilestones } from '../../sandbox/drill/milestones.ts';
import { collectDrillObservation, getOldPrimaryLinkStatus } from '../../sandbox/drill/observe.ts';
import { readRun } from '../../sandbox/drill/read-run.ts';
import { buildDrillObservations } from '../../sandbox/drill/report-observations.ts';
import { selectDrillScenario } from '../../sandbox/drill/select-scenario.ts';
import type { World } from '../../sandbox/world.ts';
import { type Follower, followKeyIn } from '../clients/multi-db/in-world.ts';
import { Programs } from '../clients/programs.ts';
import { eventually } from '../support/eventually.ts';
import { east, failOver, look, published, reconcile, settledWorld, stop, watch, west } from '../support/world.ts';
import { skipWaits } from './fast-clock.ts';

/**
 * A Region outage on real servers. The programs in docs/clients.md and the drill's clients write continuously, and the
 * drill's checks evaluate the result. The sandbox clock is advanced, because a real-time drill takes two minutes.
 */
const scene = selectDrillScenario(config);
let world: World;
let clients: Clients;
let programs: Programs;
let keyFollower: Follower;

beforeAll(async () => {
  world = await settledWorld();
  clients = startClients(world, scene, () => 0.5);
  programs = Programs.in(world);
  keyFollower = await followKeyIn(world);
});
afterAll(async () => {
  programs.stop();
  keyFollower.stop();
  await clients.stop();
  await stop(world);
  await world.stop();
  await expect(fetch(world.endpoint)).rejects.toThrow();
});

/**
 * Two of the drill's checks do not apply. The servers' clocks were not advanced with the sandbox clock, so TTLs cannot
 * be compared to the second. Also, `UpdateDns` fails while Route 53 is down.
 */
const inapplicableChecks = ['times-to-live-survive', 'functions-healthy'];

const record = () => world.dns.resolver.resolve(scene.record, 'CNAME').answers;
const milestones = () => findDrillMilestones(world.history.entries, scene);
/** Whether a drill client is now writing to a different host than at the start. */
const hasMoved = ({ acknowledged }: SessionClient) => acknowledged[0]?.host !== acknowledged.at(-1)?.host;
/**
 * Returns the keys that each program has written since the given time. One program follows `failover:primary`, and the
 * others read the parameter.
 */
const accepted = (since: number) => [
  ...programs.accepted(since),
  keyFollower.writer.acknowledged(since).map(({ key }) => key),
];
/** Waits until each program has written more than `times` keys since `since`. */
const programsWrite = (since: number, times: number) =>
  eventually(() => accepted(since).every((keys) => keys.length > times));

test('before the outage, every Region publishes the primary, and clients write to it', async () => {
  for (const region of [east, west]) expect(published(world, region)).toMatchObject({ primaryRegion: east });
  expect(record()).toMatchObject([{ data: published(world, east)?.primary }]);
  await eventually(() => clients.all.every(({ acknowledged }) => acknowledged.length > 20));
  await programsWrite(0, 20);
});

test('an alarm can invoke its function with the deployed permission', async () => {
  const client = world.client(CloudWatchClient, west);
  for (const StateValue of ['OK', 'ALARM'] as const)
    await client.send(
      new SetAlarmStateCommand({ AlarmName: 'failover-sessions-primary-down', StateValue, StateReason: 'test' }),
    );
  const happened = (name: RegExp) => world.history.entries.some((entry) => name.test(entry.name));
  await eventually(() => happened(/ReceiveAlarm/));
  await world.drained();
  expect(happened(/DeliveryRefused/)).toBe(false);
});

let switchedAt = 0;

test('after the Region and Route 53 go down, there is one promotion, and clients that use the parameter or the key can write again', async () => {
  const seen = watch(world);
  const outage = failOver(world);
  await Promise.race([outage, eventually(() => published(world, west)?.primaryRegion === west)]);
  switchedAt = Date.now();
  await eventually(() => milestones().closed !== undefined);
  // A pass that has seen the promotion polls for the lost Region.
  await skipWaits(world, outage);
  const ends = await Promise.all(seen.started().map((arn) => world.execution(arn)));
  expect(ends.map(({ output = '{}' }) => JSON.parse(output)).filter(({ outcome }) => outcome !== 'held')).toMatchObject(
    [{ outcome: 'lossy', epoch: { region: west }, degraded: [expect.stringContaining('DNS record')] }],
  );
  expect(seen.promotions()).toEqual([west]);
  expect(seen.subjects()).toContainEqual(expect.stringContaining(`DEGRADED: FAILED OVER: sessions in ${west}`));
  await programsWrite(switchedAt, 20);
  await eventually(() => clients.all.some(hasMoved));
});

/** A `Reconcile` pass that triggers the old Region as soon as it recovers, and keeps polling for 45 s in any case. */
let waitingPass: Promise<string>;

test('once Route 53 responds, the DNS record is updated and DNS clients can write again', async () => {
  world.network.setRoute53('up');
  waitingPass = reconcile(world, west);
  await eventually(() => expect(record()).toMatchObject([{ data: published(world, west)?.primary }]));
  await eventually(() => clients.all.every(hasMoved));
});

test('when the old Region recovers, it replicates from the new primary, no later writes are lost, and every drill check passes', async () => {
  const seen = watch(world);
  const healedAt = Date.now();
  world.heal(east);
  await Promise.race([waitingPass, eventually(() => published(world, east)?.primaryRegion === west)]);
  await skipWaits(world, waitingPass);
  await world.drained();
  await reconcile(world, east);
  await eventually(
    async () => milestones().demoted !== undefined && (await getOldPrimaryLinkStatus(world, scene)) === 'up',
  );
  await eventually(async () => {
    await reconcile(world, west);
    return milestones().rejoinNotified !== undefined;
  });
  await look(world, [east, west]);
  expect(published(world, east)).toEqual(published(world, west));
  expect(seen.changes().filter((change) => !change.startsWith('elasticache:'))).toEqual([`ssm:PutParameter ${east}`]);
  expect([seen.promotions(), seen.started()]).toEqual([[], []]);
  await programsWrite(healedAt, 20);
  await expectKept(accepted(switchedAt).flat());

  await world.drained();
  const clientsStoppedAt = world.clock.now();
  await clients.stop();
  const { all, defaultClient: byDefault } = clients;
  const verdicts = runDrillChecks(
    await collectDrillObservation(world, scene, { clients: all, defaultClient: byDefault, clientsStoppedAt }),
  );
  const broken = verdicts.flatMap(({ check, held, violations }) => (held ? [] : [{ check, violations }]));
  expect(broken.filter(({ check }) => !inapplicableChecks.includes(check))).toEqual([]);
});

test('the report is read through the SDK, or from the journal once Step Functions no longer has the run', async () => {
  const { all, defaultClient: byDefault } = clients;
  const observation = await collectDrillObservation(world, scene, {
    clients: all,
    defaultClient: byDefault,
    clientsStoppedAt: world.clock.now(),
  });
  const lag = {
    MetricName: 'GlobalDatastoreReplicationLag',
    Value: 0.4,
    Timestamp: new Date(world.clock.now()),
    Dimensions: Object.entries({ CacheClusterId: 'sessions-usw2-001', CacheNodeId: '0001' }).map(([Name, Value]) => ({
      Name,
      Value,
    })),
  };
  world.services.cloudwatch.publish(west, { Namespace: 'AWS/ElastiCache', MetricData: [lag] });
  const source = await readRun(world, observation);
  if (!source) throw new Error('the alarm started a run');
  expect(source).toMatchObject({ readErrors: [] });
  const { json } = buildReport({
    ...source,
    observed: buildDrillObservations(observation, { verdicts: [], arranged: [] }),
  });
  const headline = `${west} took over from ${east}`;
  const led = { after: { about: expect.stringMatching(/^us-west-2, epoch \d+$/) } };
  const flag = { where: expect.stringContaining('flag') };
  expect(json).toMatchObject({ verdict: { headline }, published: [led, led, flag, { what: scene.record }] });
  expect(json.plots.map(({ title }) => title)).toEqual(['Accepted writes', 'Heartbeat age', 'Replication lag']);

  const { runs } = await readHistory({
    connect: world.client,
    deployment: world.config,
    datastore: scene.datastore,
    regions: scene.members,
  });
  const kept = runs.find(({ run }) => run === source.run.name);
  expect(kept && buildReport({ ...source, run: toRunRecordFromJournal(kept) }).json).toMatchObject({
    verdict: { headline },
    decision: json.decision,
  });
});

const expectKept = async (keys: readonly string[]): Promise<void> => {
  const host = `127.0.${world.regions.indexOf(west) + 1}.1`;
  const redis = new Redis({ host, port: world.redis.get(scene.datastore)?.port ?? 0 });
  expect(await redis.exists(...keys)).toBe(keys.length);
  redis.disconnect();
};
