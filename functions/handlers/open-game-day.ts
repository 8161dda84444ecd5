import { functions } from '../aws/functions.ts';
import { journal } from '../aws/journal.ts';
import { monitoring } from '../aws/monitoring.ts';
import { parameters } from '../aws/parameters.ts';
import { records } from '../aws/records.ts';
import { restarts } from '../aws/restarts.ts';
import { secrets } from '../aws/secrets.ts';
import { topology } from '../aws/topology.ts';
import { InvalidRequest } from '../contract/errors.ts';
import { OpenInput } from '../contract/execution.ts';
import { type GameDay, GameDayRequest } from '../contract/game-day.ts';
import { getGameDayTarget, rehearsalKeys } from '../contract/game-day-setup.ts';
import type { FailoverBlocker } from '../contract/journal.ts';
import { names } from '../contract/names.ts';
import { parseRequest } from '../contract/problems.ts';
import type { Region } from '../contract/region.ts';
import type { Settings } from '../contract/settings.ts';
import { throwIfMisdirected } from '../contract/workflow-inputs.ts';
import { readDnsBlocker, readPlannedDns } from '../failover/io/planned-dns.ts';
import {
  findGameDayBlocker,
  findOutageBlocker,
  type GameDayFacts,
  type MemberFacts,
  type SimulatedOutageFacts,
} from '../game-day/preconditions.ts';
import { findServiceBlocker } from '../game-day/rollout.ts';
import { type EvidencePorts, observeDatastore, readClientAlarms } from '../health/io/gather.ts';
import { toLambdaHandler } from '../middleware/lambda-handler.ts';
import { clock } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import type { Ports } from '../ports.ts';
import { listFailoverBlockers } from '../problems/active-alerts.ts';
import { readRegionServices } from '../restart/io/read-region-services.ts';
import type { Restarts } from '../restart-ports.ts';
import { attemptOrUnknown, valueOrUndefined } from '../shared/call-result.ts';
import { hourMs, minuteMs } from '../shared/time.ts';
import { assessAcknowledgement } from '../state/acknowledgement.ts';
import { getEffectiveAutomation } from '../state/automation-switch.ts';
import { findSnapshotInProgress } from '../state/io/find-snapshot.ts';
import { readRegionParameter } from '../state/io/read-published.ts';
import { type DatastoreContext, getDatastore } from '../state/observation.ts';
import { findHighestEpochValue, getLatestPromotionTime } from '../state/published-parameter.ts';

/**
 * How long a game day may last in addition to the soak. This allows for two moves with several attempts each, the ECS
 * rollouts, and the alarm path test.
 */
const maxExtraMs = 2 * hourMs;

/** After a failover, the page that reports the old primary as a secondary must arrive before the next write pause. */
const minSoakAfterOutage = 2;

/**
 * Task state `OpenGameDay`: validates the request and checks whether a game day may start now. Does not change
 * anything. Safe to retry.
 */
const openGameDay =
  (ports: GameDayPorts, { config, region }: Settings) =>
  async ({ request, execution }: OpenInput): Promise<GameDay> => {
    throwIfMisdirected(config, names.gameDay, request);
    const parsed = parseRequest(GameDayRequest, request);
    const datastore = getDatastore(config, parsed.datastore);
    const targetRegion = getGameDayTarget(datastore);
    if (!datastore.gameDays || targetRegion === undefined)
      throw new InvalidRequest(`datastore: ${parsed.datastore} has no gameDays in failover.config.ts`);
    if (targetRegion !== region)
      throw new InvalidRequest(`datastore: game days for ${parsed.datastore} must be started in ${targetRegion}`);

    const { home } = datastore.gameDays;
    const soak = Math.max(parsed.soak ?? datastore.gameDays.soak, parsed.outage ? minSoakAfterOutage : 0);
    const context = { localRegion: region, name: parsed.datastore, datastore };
    const [facts, outage, services, snapshot] = await Promise.all([
      readGameDayFacts(ports, context),
      parsed.outage ? readOutageFacts(ports, context, home) : undefined,
      readRegionServices(ports, datastore),
      // Nobody is watching a scheduled game day, so it does not risk a rejected promotion.
      parsed.requestedBy === 'schedule' ? findSnapshotInProgress(ports, datastore) : undefined,
    ]);
    const now = ports.clock.now();
    const commonFacts = { ...facts, home, standby: targetRegion, datastore, now: now.getTime() };
    const published = findHighestEpochValue(facts.members.map((member) => valueOrUndefined(member.published)));
    const blocker =
      findGameDayBlocker(commonFacts) ??
      (snapshot && `${snapshot}: schedule game days and backups at different times`) ??
      findServiceBlocker({ regions: services, published, now }) ??
      (outage && findOutageBlocker({ ...commonFacts, ...outage, deployment: config }));
    return {
      ...parsed,
      soak,
      home,
      away: targetRegion,
      execution,
      openedAt: now.toISOString(),
      endsAt: new Date(now.getTime() + soak * minuteMs + maxExtraMs).toISOString(),
      ...(blocker !== undefined && { held: blocker }),
      ...(services.length > 0 && { hasServices: true }),
    };
  };

type GameDayPorts = EvidencePorts & Pick<Ports, 'records'> & { readonly restarts: Restarts };

/**
 * Reads everything that determines whether a game day may start. Throws only if this Region's journal cannot be read.
 */
const readGameDayFacts = async (
  ports: GameDayPorts,
  context: DatastoreContext,
): Promise<Omit<GameDayFacts, 'home' | 'now'>> => {
  const { name, datastore } = context;
  const [members, incident, clientAlarms, dnsBlocker] = await Promise.all([
    Promise.all(Object.keys(datastore.replicationGroups).map((region) => readMember(ports, context, region))),
    ports.journal.readIncident(name),
    readClientAlarms(ports, datastore),
    datastore.dns === 'none' ? undefined : checkDns(ports, context),
  ]);
  return { members, incident, clientAlarms, dnsBlocker };
};

const readOutageFacts = async (
  ports: GameDayPorts,
  context: DatastoreContext,
  home: Region,
): Promise<Pick<SimulatedOutageFacts, 'automation' | 'hasPassedGameDay' | 'deployments' | 'promotedAt'>> => {
  const [observation, passedAt, deployments] = await Promise.all([
    observeDatastore(ports, { ...context, purpose: 'dns' }),
    ports.journal.readNote(context.name, rehearsalKeys.gameDay),
    Promise.all(
      [context.localRegion, home].map((region) => attemptOrUnknown(() => ports.functions.getDeploymentId(region))),
    ),
  ]);
  const isAcknowledged = 'by' in (assessAcknowledgement(observation) ?? {});
  return {
    automation: observation.automation,
    hasPassedGameDay: passedAt !== undefined,
    deployments,
    promotedAt: isAcknowledged ? undefined : getLatestPromotionTime(observation),
  };
};

/** The same check that the switchover out of the home Region makes. */
const checkDns = async (ports: GameDayPorts, context: DatastoreContext): Promise<string | undefined> => {
  const observation = await observeDatastore(ports, { ...context, purpose: 'dns' });
  return readDnsBlocker(ports, { observation, planned: readPlannedDns(ports, observation) });
};

const readMember = async (ports: GameDayPorts, context: DatastoreContext, region: Region): Promise<MemberFacts> => {
  const { name, datastore } = context;
  const [group, published, switchRead, blockers] = await Promise.all([
    ports.topology.readGroup(region, datastore.globalReplicationGroupId),
    readRegionParameter(ports, { region, name }),
    ports.parameters.readSwitch(region, name),
    attemptOrUnknown(() => readBlockers(ports, context, region)),
  ]);
  const effectiveAutomation = getEffectiveAutomation(datastore.policy.automation, {
    read: switchRead,
    now: ports.clock.now(),
  });
  return { region, group, published, effectiveAutomation, blockers };
};

const readBlockers = async (
  { functions, journal }: GameDayPorts,
  { localRegion, name }: DatastoreContext,
  region: Region,
): Promise<readonly FailoverBlocker[]> =>
  region === localRegion
    ? listFailoverBlockers(await journal.readReconcile(name))
    : functions.listFailoverBlockers(region, name);

export const openGameDayStep = step(
  OpenInput,
  { clock, functions, journal, monitoring, parameters, records, restarts, secrets, topology },
  openGameDay,
);
export const handler = toLambdaHandler(openGameDayStep);
