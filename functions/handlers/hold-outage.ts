import { functions } from '../aws/functions.ts';
import { journal } from '../aws/journal.ts';
import { parameters } from '../aws/parameters.ts';
import { rehearsal } from '../aws/rehearsal.ts';
import { secrets } from '../aws/secrets.ts';
import { topology } from '../aws/topology.ts';
import { getReplicationGroupId } from '../contract/config-regions.ts';
import { PlanChanged } from '../contract/errors.ts';
import { GameDayInput, type GameDayMove } from '../contract/game-day.ts';
import type { Settings } from '../contract/settings.ts';
import {
  beginOutage,
  continueOutage,
  type GameDayContext,
  type OutagePorts,
  toMoveInProgress,
} from '../game-day/io/hold-outage.ts';
import { buildOutageStartPage } from '../game-day/outage-pages.ts';
import { findJournalBlocker } from '../game-day/preconditions.ts';
import { toLambdaHandler } from '../middleware/lambda-handler.ts';
import { clock } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import { pager } from '../paging/io/pager.ts';
import type { Ports } from '../ports.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { formatTime, minuteMs } from '../shared/time.ts';
import { verifyPublishedParameter } from '../state/io/check-published.ts';
import { readRegionParameter } from '../state/io/read-published.ts';
import { touchCaches } from '../state/io/touch-caches.ts';
import { getDatastore } from '../state/observation.ts';
import { type FenceSubject, tryFence } from '../switchover/io/fence.ts';

type HandlerPorts = OutagePorts & Pick<Ports, 'pager'>;

/**
 * Task state `HoldOutage`: simulates a primary outage by pausing writes in both Regions until a failover has replaced
 * the primary. It does not start a run or promote anything. The first invocation pages, the second pauses writes, and
 * each later one renews the pauses. The workflow polls it. Safe to retry.
 */
export const holdOutage =
  (ports: HandlerPorts, { config, region: localRegion }: Settings) =>
  async ({ state: { day, movedAway } }: GameDayInput): Promise<GameDayMove> => {
    const context = { localRegion, name: day.datastore, datastore: getDatastore(config, day.datastore), day };
    const move = movedAway?.held
      ? await continueOutage(ports, context, movedAway.held)
      : await (movedAway ? pauseWrites : announceOutage)(ports, context).catch(toNotPausedResult);
    // No soak follows, and resumed replication does not prove that the primary accepts writes.
    return move.isOver && !move.isMoved ? { ...move, isServed: await acceptsWrite(ports, context) } : move;
  };

const announceOutage = async (ports: HandlerPorts, context: GameDayContext): Promise<GameDayMove> => {
  const { day, datastore } = context;
  const observation = await readEndpoints(ports, context);
  const { obstacle: blocker, lag } = await tryFence(ports, { observation, execution: day.execution.id });
  if (typeof lag !== 'number') throw new PlanChanged(blocker?.reason ?? `a write did not replicate to ${day.away}`);
  await ports.pager.page(buildOutageStartPage(day, datastore));
  return { isOver: false, execution: '', attempt: 1 };
};

const pauseWrites = async (ports: HandlerPorts, context: GameDayContext): Promise<GameDayMove> =>
  toMoveInProgress(await beginOutage(ports, { ...context, ...(await readEndpoints(ports, context)) }));

const toNotPausedResult = (error: unknown): GameDayMove => {
  if (!(error instanceof PlanChanged)) throw error;
  return { isOver: true, execution: '', attempt: 1, isMoved: false, end: 'NotPaused', detail: error.message };
};

/** How long the checks from `OpenGameDay` remain valid. Lambda may need minutes to reactivate an idle function. */
const maxDelayMs = 5 * minuteMs;

/** Reads the endpoints of both caches. Throws `PlanChanged` if the outage may no longer start. */
const readEndpoints = async (ports: HandlerPorts, context: GameDayContext): Promise<FenceSubject> => {
  const { localRegion, name, datastore, day } = context;
  const [member, localParameter, incident] = await Promise.all([
    ports.topology.readMember(localRegion, getReplicationGroupId(datastore, localRegion)),
    readParameter(ports, context),
    ports.journal.readIncident(name),
  ]);
  const now = ports.clock.now().getTime();
  if (now - Date.parse(day.openedAt) > maxDelayMs)
    throw new PlanChanged(`the game day checks from ${formatTime(day.openedAt)} are too old`);
  if (incident.gameDayPause?.gameDay === day.execution.name)
    throw new PlanChanged('the step that paused writes failed, so the pause will end automatically');
  const journalBlocker = findJournalBlocker(incident, now);
  if (journalBlocker !== undefined) throw new PlanChanged(journalBlocker);
  if (member.outcome !== 'answered')
    throw new PlanChanged(`the cluster in ${localRegion} cannot be read: ${member.detail}`);
  if (localParameter?.primaryRegion !== day.home)
    throw new PlanChanged(`the parameter in ${localRegion} cannot be read or does not point to ${day.home}`);
  return { ...context, member, localParameter };
};

const readParameter = async (ports: HandlerPorts, { localRegion: region, name, datastore }: GameDayContext) => {
  const parameter = valueOrUndefined(await readRegionParameter(ports, { region, name }));
  return parameter && verifyPublishedParameter(ports, { name, datastore, parameter });
};

const acceptsWrite = async (ports: HandlerPorts, context: GameDayContext): Promise<boolean> => {
  const { localRegion, name, datastore } = context;
  const touchResult = await touchCaches(ports, {
    localRegion,
    name,
    datastore,
    parameter: await readParameter(ports, context),
  });
  return valueOrUndefined(touchResult)?.remote?.wrote === true;
};

export const holdOutageStep = step(
  GameDayInput,
  { clock, functions, journal, pager, parameters, rehearsal, secrets, topology },
  holdOutage,
);
export const handler = toLambdaHandler(holdOutageStep);
