import { setTimeout as wait } from 'node:timers/promises';
import { DynamoDBClient, PutItemCommand } from '@aws-sdk/client-dynamodb';
import { rehearsalKeys } from '../../functions/contract/game-day-setup.ts';
import { names } from '../../functions/contract/names.ts';
import { route53Region } from '../../functions/contract/takeover.ts';
import type { Entry } from '../history.ts';
import { findDeployedResource } from '../world/administrator.ts';
import { hasSeenHeartbeat } from '../world/first-checks.ts';
import type { World } from '../world.ts';
import { type DrillApplication, earlyRestartNote } from './application/drill-application.ts';
import type { SessionClient } from './clients/session-client.ts';
import { findDrillMilestones } from './milestones.ts';
import { getOldPrimaryLinkStatus, readPublishedEndpoints } from './observe.ts';
import { pollUntil } from './poll-until.ts';
import type { ProgressPrinter } from './progress.ts';
import type { DrillKind, DrillScenario } from './select-scenario.ts';

interface DrillContext {
  readonly world: World;
  readonly scenario: DrillScenario;
  readonly clients: readonly SessionClient[];
  readonly application?: DrillApplication | undefined;
  readonly show: ProgressPrinter;
  readonly isTimedOut: () => boolean;
}

/** Lists the ways in which the drill deviates from AWS, for its report. */
export const listDeviationsFromAws = (scenario: DrillScenario): readonly string[] => [
  ...listScenarioDeviations(scenario),
  ...(scenario.application ? [earlyRestartNote] : []),
];

const listScenarioDeviations = ({ home, losesRoute53, kind, outage }: DrillScenario): readonly string[] => {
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
export const runDrillScenario = async (context: DrillContext): Promise<void> => {
  const { world, scenario, show: progress, isTimedOut } = context;
  progress.phase('Waiting until the endpoint is published, clients are writing, and the alarms are OK');
  const isReady = await pollUntil(() => listUnmetPreconditions(context).length === 0, { isTimedOut });
  if (!isReady) return progress.phase(`Timed out. Still missing: ${listUnmetPreconditions(context).join(', ')}`);

  await scenarios[scenario.kind](context);
  await awaitRollouts(context);
  // A late alarm can start a run at any time. That run has nothing to do, but takes a few seconds.
  await pollUntil(() => !hasRunInProgress(world.history.entries), { isTimedOut });
};

/**
 * Waits until the application has picked up the new endpoint in these Regions (all by default) and the pages have been
 * sent.
 */
const awaitRollouts = async (
  { application, scenario, show: progress, isTimedOut }: DrillContext,
  regions?: readonly string[],
): Promise<void> => {
  if (!application) return;
  progress.phase('Waiting for the rollout');
  if (!(await application.waitForRolloutPages({ from: scenario.standby, regions, isTimedOut })))
    progress.phase('Timed out. The rollout did not finish');
};

const hasRunInProgress = (entries: readonly Entry[]): boolean => {
  const statusByRun = new Map(
    entries.flatMap(({ kind, name, detail }) => (kind === 'execution' ? [[detail?.execution, name]] : [])),
  );
  return [...statusByRun.values()].includes('RUNNING');
};

/** Runs a game day, failing back as soon as the game day allows. */
const runGameDay = async (context: DrillContext): Promise<void> => {
  const { world, scenario, show: progress, isTimedOut } = context;
  progress.phase(`Starting a game day${scenario.outage ? ' with an outage' : ''}`);
  if (scenario.outage) await recordPassedGameDay(context);
  const input = { datastore: scenario.datastore, soak: 0, requestedBy: 'drill', outage: scenario.outage };
  await world.startExecution(scenario.standby, input, names.gameDay);
  const isFinished = () => world.history.entries.some(isGameDayResultPage) && context.clients.every(hasFailedBack);
  if (!(await pollUntil(isFinished, { isTimedOut }))) progress.phase('Timed out. The game day did not finish');
  progress.phase('Letting the clients write a little longer');
  await wait(SETTLE_MS);
};

/** Running a plain game day first would double the duration of the drill. */
const recordPassedGameDay = async ({
  world,
  scenario: { standby: region, datastore },
}: DrillContext): Promise<void> => {
  const { ref: TableName } = findDeployedResource(world.stacks, {
    type: 'AWS::DynamoDB::Table',
    region,
    name: 'Journal',
  });
  const text = { S: new Date().toISOString() };
  const Item = { datastore: { S: datastore }, item: { S: `note#${rehearsalKeys.gameDay}` }, text };
  await world.client(DynamoDBClient, region).send(new PutItemCommand({ TableName, Item }));
};

export const isGameDayResultPage = ({ kind, detail }: Entry): boolean =>
  kind === 'page' && /^GAME DAY.*: (?!an outage begins)[^:]+$/.test(String(detail?.subject));

/** Whether the address that acknowledged the first write also acknowledged the last one. */
const hasFailedBack = ({ acknowledged }: SessionClient): boolean => acknowledged.at(-1)?.host === acknowledged[0]?.host;

/** Runs a planned switchover while everything is healthy. */
const switchOver = async (context: DrillContext): Promise<void> => {
  const { world, scenario, show: progress, isTimedOut } = context;
  progress.phase(`Moving the primary to ${scenario.standby}`);
  await world.startExecution(scenario.standby, {
    datastore: scenario.datastore,
    mode: 'switchover',
    requestedBy: 'drill',
  });
  const isDone = async () => isFailedOver(context) && (await hasRejoined(context));
  if (!(await pollUntil(isDone, { isTimedOut }))) progress.phase('Timed out. The switchover did not finish');
  progress.phase('Letting the clients write a little longer');
  await wait(SETTLE_MS);
};

const failOver = async (context: DrillContext): Promise<void> => {
  const { world, scenario, show: progress, isTimedOut } = context;
  progress.phase(`Cutting off ${scenario.home}${scenario.losesRoute53 ? " and Route 53's control plane" : ''}`);
  if (!scenario.losesRoute53) world.network.setRoute53('up');
  world.blackout(scenario.home);
  if (!(await pollUntil(() => isFailedOver(context), { isTimedOut })))
    progress.phase('Timed out. The failover did not finish');
  await awaitRollouts(
    context,
    scenario.members.filter((region) => region !== scenario.home),
  );

  progress.phase('Letting the clients write a little longer');
  await wait(SETTLE_MS);
  progress.phase(`Bringing ${scenario.home} back`);
  world.heal(scenario.home);
  await world.fire('ReconcileEveryMinuteSchedule', scenario.home);
  if (!(await pollUntil(() => hasRejoined(context), { isTimedOut })))
    progress.phase(`Timed out. ${scenario.home} has not rejoined as a secondary`);

  progress.phase('Waiting for Reconcile to finish');
  await world.fire('ReconcileEveryMinuteSchedule', scenario.home);
  // A pass changes nothing while a run is in progress, and a late alarm may have started a run.
  const isDone = (): boolean => isRejoinNotified(context) && isInSync(context);
  while (!isDone() && !isTimedOut()) {
    await world.fire('ReconcileEveryMinuteSchedule', scenario.standby);
    const retryAt = world.clock.now() + REFIRE_MS;
    await pollUntil(isDone, { isTimedOut: () => isTimedOut() || world.clock.now() > retryAt });
  }
  if (!isRejoinNotified(context)) progress.phase(`Timed out. No page reported that ${scenario.home} has rejoined`);
  if (!isInSync(context)) progress.phase(`Timed out. ${scenario.record} does not point to the new primary`);
  await wait(SETTLE_MS);
};

const scenarios: Readonly<Record<DrillKind, (context: DrillContext) => Promise<void>>> = {
  loss: failOver,
  switchover: switchOver,
  'game-day': runGameDay,
};

const isFailedOver = (context: DrillContext): boolean => {
  const { world, scenario, clients } = context;
  const { closed: closedAt, promotionVisible } = findDrillMilestones(world.history.entries, scenario);
  const isComplete = closedAt !== undefined && promotionVisible !== undefined;
  return isComplete && (scenario.losesRoute53 || isInSync(context)) && clients.every(hasMoved);
};

const isInSync = ({ world, scenario }: DrillContext): boolean =>
  findDrillMilestones(world.history.entries, scenario).recordInSync !== undefined;

/** Whether the client is writing to a different address than at the start. */
const hasMoved = ({ acknowledged }: SessionClient): boolean => acknowledged.at(-1)?.host !== acknowledged[0]?.host;

const hasRejoined = async ({ world, scenario }: DrillContext): Promise<boolean> => {
  const { demoted: demotedAt, followed: parameterCopiedAt } = findDrillMilestones(world.history.entries, scenario);
  return (
    demotedAt !== undefined &&
    parameterCopiedAt !== undefined &&
    (await getOldPrimaryLinkStatus(world, scenario)) === 'up'
  );
};

const isRejoinNotified = ({ world, scenario }: DrillContext): boolean =>
  findDrillMilestones(world.history.entries, scenario).rejoinNotified !== undefined;

const MIN_WRITES = 50;

/** Lists the preconditions for the blackout that are not met yet. */
const listUnmetPreconditions = ({ world, scenario, clients, application }: DrillContext): readonly string[] => {
  const { standby, clientRegion, clientAlarm, datastore } = scenario;
  const records = Object.entries(readPublishedEndpoints(world, scenario));
  const requiredAlarms: readonly (readonly [region: string, alarm: string])[] = [
    [standby, names.dataArrivingAlarm(datastore)],
    [standby, names.primaryReachableAlarm(datastore)],
    [standby, names.primaryDownAlarm(datastore)],
    [clientRegion, clientAlarm],
  ];
  return [
    ...records.filter(([, record]) => !record).map(([region]) => `the parameter in ${region}`),
    ...clients
      .filter(({ acknowledged }) => acknowledged.length < MIN_WRITES)
      .map(({ name }) => `writes from the ${name} client`),
    ...(application?.follows({ from: scenario.home }) === false ? ['writes from the application'] : []),
    ...requiredAlarms
      .filter(([region, name]) => getAlarmState(world.history.entries, { region, name }) !== 'OK')
      .map(([, name]) => `an OK state for the ${name} alarm`),
    ...(hasSeenHeartbeat(world.history.entries, { region: standby, datastore })
      ? []
      : [`a heartbeat from the primary in ${standby}`]),
  ];
};

const getAlarmState = (entries: readonly Entry[], { region, name }: { region: string; name: string }): unknown =>
  entries.findLast((entry) => entry.kind === 'alarm' && entry.region === region && entry.name === name)?.detail?.to;
