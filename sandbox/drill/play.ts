import { setTimeout as wait } from 'node:timers/promises';
import { DynamoDBClient, PutItemCommand } from '@aws-sdk/client-dynamodb';
import { rehearsed } from '../../functions/contract/game-day-setup.ts';
import { names } from '../../functions/contract/names.ts';
import { route53Region } from '../../functions/contract/takeover.ts';
import type { Entry } from '../history.ts';
import { findDeployed } from '../world/administrator.ts';
import { knowsHeartbeat } from '../world/first-checks.ts';
import type { World } from '../world.ts';
import { type DrilledApplication, restartRanEarly } from './application/drilled-application.ts';
import type { SessionClient } from './clients/session-client.ts';
import { milestonesOf } from './milestones.ts';
import { oldPrimaryLink, publishedIn } from './observe.ts';
import type { DrillKind, Scene } from './scene.ts';
import type { Show } from './show.ts';
import { until } from './until.ts';

interface Stage {
  readonly world: World;
  readonly scene: Scene;
  readonly clients: readonly SessionClient[];
  readonly application?: DrilledApplication | undefined;
  readonly show: Show;
  readonly isOver: () => boolean;
}

/** Lists the ways in which the drill deviates from AWS, for its report. */
export const arrangementsOf = (scene: Scene): readonly string[] => [
  ...arrangementsOfMove(scene),
  ...(scene.application ? [restartRanEarly] : []),
];

const arrangementsOfMove = ({ home, losesRoute53, kind, outage }: Scene): readonly string[] => {
  if (outage) return ['The drill recorded a passed plain game day in the journal. In AWS, you must run one first.'];
  if (kind !== 'loss') return [];
  return [
    ...(home === route53Region && !losesRoute53
      ? ["Route 53's control plane stayed up, although AWS runs it in us-east-1. See docs/takeover.md."]
      : []),
    `The drill invoked Reconcile as soon as ${home} recovered. In AWS, Reconcile runs once a minute.`,
  ];
};

const SETTLE_MS = 3_000;
const REFIRE_MS = 10_000;

/** Runs a drill, from the first publication until the old primary has rejoined. Ends early on timeout. */
export const play = async (stage: Stage): Promise<void> => {
  const { world, scene, show, isOver } = stage;
  show.phase('Waiting until the endpoint is published, clients are writing, and the alarms are OK');
  const isReady = await until(() => missing(stage).length === 0, { isOver });
  if (!isReady) return show.phase(`Timed out. Still missing: ${missing(stage).join(', ')}`);

  await acts[scene.kind](stage);
  await awaitRollouts(stage);
  // A late alarm can start a run at any time. That run has nothing to do, but takes a few seconds.
  await until(() => !hasOpenRun(world.history.entries), { isOver });
};

/**
 * Waits until the application has picked up the new endpoint in these Regions (all by default) and the pages have been
 * sent.
 */
const awaitRollouts = async (
  { application, scene, show, isOver }: Stage,
  regions?: readonly string[],
): Promise<void> => {
  if (!application) return;
  show.phase('Waiting for the rollout');
  if (!(await application.untilTold({ from: scene.standby, regions, isOver })))
    show.phase('Timed out. The rollout did not finish');
};

const hasOpenRun = (entries: readonly Entry[]): boolean => {
  const newest = new Map(
    entries.flatMap(({ kind, name, detail }) => (kind === 'execution' ? [[detail?.execution, name]] : [])),
  );
  return [...newest.values()].includes('RUNNING');
};

/** Runs a game day, failing back as soon as the game day allows. */
const rehearse = async (stage: Stage): Promise<void> => {
  const { world, scene, show, isOver } = stage;
  show.phase(`Starting a game day${scene.outage ? ' with an outage' : ''}`);
  if (scene.outage) await notePassedGameDay(stage);
  const input = { datastore: scene.datastore, soak: 0, requestedBy: 'drill', outage: scene.outage };
  await world.startExecution(scene.standby, input, names.gameDay);
  const isJudged = () => world.history.entries.some(isVerdict) && stage.clients.every(isHome);
  if (!(await until(isJudged, { isOver }))) show.phase('Timed out. The game day did not finish');
  show.phase('Letting the clients write a little longer');
  await wait(SETTLE_MS);
};

/** Running a plain game day first would double the duration of the drill. */
const notePassedGameDay = async ({ world, scene: { standby: region, datastore } }: Stage): Promise<void> => {
  const { ref: TableName } = findDeployed(world.stacks, { type: 'AWS::DynamoDB::Table', region, name: 'Journal' });
  const text = { S: new Date().toISOString() };
  const Item = { datastore: { S: datastore }, item: { S: `note#${rehearsed.gameDay}` }, text };
  await world.client(DynamoDBClient, region).send(new PutItemCommand({ TableName, Item }));
};

export const isVerdict = ({ kind, detail }: Entry): boolean =>
  kind === 'page' && /^GAME DAY.*: (?!an outage begins)[^:]+$/.test(String(detail?.subject));

/** Whether the address that acknowledged the first write also acknowledged the last one. */
const isHome = ({ acknowledged }: SessionClient): boolean => acknowledged.at(-1)?.host === acknowledged[0]?.host;

/** Runs a planned switchover while everything is healthy. */
const switchOver = async (stage: Stage): Promise<void> => {
  const { world, scene, show, isOver } = stage;
  show.phase(`Moving the primary to ${scene.standby}`);
  await world.startExecution(scene.standby, { datastore: scene.datastore, mode: 'switchover', requestedBy: 'drill' });
  const isDone = async () => isFailedOver(stage) && (await isFollowing(stage));
  if (!(await until(isDone, { isOver }))) show.phase('Timed out. The switchover did not finish');
  show.phase('Letting the clients write a little longer');
  await wait(SETTLE_MS);
};

const failOver = async (stage: Stage): Promise<void> => {
  const { world, scene, show, isOver } = stage;
  show.phase(`Cutting off ${scene.home}${scene.losesRoute53 ? " and Route 53's control plane" : ''}`);
  if (!scene.losesRoute53) world.network.setRoute53('up');
  world.blackout(scene.home);
  if (!(await until(() => isFailedOver(stage), { isOver }))) show.phase('Timed out. The failover did not finish');
  await awaitRollouts(
    stage,
    scene.members.filter((region) => region !== scene.home),
  );

  show.phase('Letting the clients write a little longer');
  await wait(SETTLE_MS);
  show.phase(`Bringing ${scene.home} back`);
  world.heal(scene.home);
  await world.fire('ReconcileEveryMinuteSchedule', scene.home);
  if (!(await until(() => isFollowing(stage), { isOver })))
    show.phase(`Timed out. ${scene.home} has not rejoined as a secondary`);

  show.phase('Waiting for Reconcile to finish');
  await world.fire('ReconcileEveryMinuteSchedule', scene.home);
  // A pass changes nothing while a run is in progress, and a late alarm may have started a run.
  const isDone = (): boolean => isTold(stage) && isInSync(stage);
  while (!isDone() && !isOver()) {
    await world.fire('ReconcileEveryMinuteSchedule', scene.standby);
    const again = world.clock.now() + REFIRE_MS;
    await until(isDone, { isOver: () => isOver() || world.clock.now() > again });
  }
  if (!isTold(stage)) show.phase(`Timed out. No page reported that ${scene.home} has rejoined`);
  if (!isInSync(stage)) show.phase(`Timed out. ${scene.record} does not point to the new primary`);
  await wait(SETTLE_MS);
};

const acts: Readonly<Record<DrillKind, (stage: Stage) => Promise<void>>> = {
  loss: failOver,
  switchover: switchOver,
  'game-day': rehearse,
};

const isFailedOver = (stage: Stage): boolean => {
  const { world, scene, clients } = stage;
  const { closed, promotionVisible } = milestonesOf(world.history.entries, scene);
  const isOver = closed !== undefined && promotionVisible !== undefined;
  return isOver && (scene.losesRoute53 || isInSync(stage)) && clients.every(hasMoved);
};

const isInSync = ({ world, scene }: Stage): boolean =>
  milestonesOf(world.history.entries, scene).recordInSync !== undefined;

/** Whether the client is writing to a different address than at the start. */
const hasMoved = ({ acknowledged }: SessionClient): boolean => acknowledged.at(-1)?.host !== acknowledged[0]?.host;

const isFollowing = async ({ world, scene }: Stage): Promise<boolean> => {
  const { demoted, followed } = milestonesOf(world.history.entries, scene);
  return demoted !== undefined && followed !== undefined && (await oldPrimaryLink(world, scene)) === 'up';
};

const isTold = ({ world, scene }: Stage): boolean =>
  milestonesOf(world.history.entries, scene).toldFollowing !== undefined;

const ENOUGH_WRITES = 50;

/** Lists the preconditions for the blackout that are not met yet. */
const missing = ({ world, scene, clients, application }: Stage): readonly string[] => {
  const { standby, clientsAt, clientAlarm, datastore } = scene;
  const records = Object.entries(publishedIn(world, scene));
  const wanted: readonly (readonly [region: string, alarm: string])[] = [
    [standby, names.dataArrivingAlarm(datastore)],
    [standby, names.primaryReachableAlarm(datastore)],
    [standby, names.primaryDownAlarm(datastore)],
    [clientsAt, clientAlarm],
  ];
  return [
    ...records.filter(([, record]) => !record).map(([region]) => `the parameter in ${region}`),
    ...clients
      .filter(({ acknowledged }) => acknowledged.length < ENOUGH_WRITES)
      .map(({ name }) => `writes from the ${name} client`),
    ...(application?.follows({ from: scene.home }) === false ? ['writes from the application'] : []),
    ...wanted
      .filter(([region, name]) => alarmState(world.history.entries, { region, name }) !== 'OK')
      .map(([, name]) => `an OK state for the ${name} alarm`),
    ...(knowsHeartbeat(world.history.entries, { region: standby, datastore })
      ? []
      : [`a heartbeat from the primary in ${standby}`]),
  ];
};

const alarmState = (entries: readonly Entry[], { region, name }: { region: string; name: string }): unknown =>
  entries.findLast((entry) => entry.kind === 'alarm' && entry.region === region && entry.name === name)?.detail?.to;
