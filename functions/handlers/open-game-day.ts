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
import { awayOf, rehearsed } from '../contract/game-day-setup.ts';
import type { Obstacle } from '../contract/journal.ts';
import { parseRequest } from '../contract/problems.ts';
import type { Region } from '../contract/region.ts';
import type { Settings } from '../contract/settings.ts';
import { plannedDns, readDnsObstacle } from '../failover/io/planned-dns.ts';
import {
  type GameDayFacts,
  type MemberFacts,
  type OutageFacts,
  whyNoGameDay,
  whyNoOutage,
} from '../game-day/may-begin.ts';
import { whyServicesUnready } from '../game-day/rollout.ts';
import { type EvidencePorts, observeDatastore, readClientAlarms } from '../health/io/gather.ts';
import { deployed } from '../middleware/deployed.ts';
import { clock } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import type { Ports } from '../ports.ts';
import { obstaclesIn } from '../problems/memory.ts';
import { askRegions } from '../restart/io/ask-regions.ts';
import type { Restarts } from '../restart-ports.ts';
import { attemptOrUnknown, valueIfAnswered } from '../shared/call-result.ts';
import { hourMs, minuteMs } from '../shared/time.ts';
import { assessAcknowledgement } from '../state/acknowledgement.ts';
import { automationInForce } from '../state/automation-switch.ts';
import { readPublishedIn } from '../state/io/read-published.ts';
import { datastoreOf, type Subject } from '../state/observation.ts';
import { highestOf, newestPromotion } from '../state/published-parameter.ts';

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
    const asked = parseRequest(GameDayRequest, request);
    const datastore = datastoreOf(config, asked.datastore);
    const away = awayOf(datastore);
    if (!datastore.gameDays || away === undefined)
      throw new InvalidRequest(`datastore: ${asked.datastore} has no gameDays in failover.config.ts`);
    if (away !== region)
      throw new InvalidRequest(`datastore: game days for ${asked.datastore} must be started in ${away}`);

    const { home } = datastore.gameDays;
    const soak = Math.max(asked.soak ?? datastore.gameDays.soak, asked.outage ? minSoakAfterOutage : 0);
    const subject = { here: region, name: asked.datastore, datastore };
    const [facts, outage, services] = await Promise.all([
      readGameDayFacts(ports, subject),
      asked.outage ? readOutageFacts(ports, subject, home) : undefined,
      askRegions(ports, datastore),
    ]);
    const now = ports.clock.now();
    const known = { ...facts, home, away, datastore, now: now.getTime() };
    const published = highestOf(facts.members.map((member) => valueIfAnswered(member.published)));
    const held =
      whyNoGameDay(known) ??
      whyServicesUnready({ regions: services, published, now }) ??
      (outage && whyNoOutage({ ...known, ...outage, deployment: config }));
    return {
      ...asked,
      soak,
      home,
      away,
      execution,
      openedAt: now.toISOString(),
      endsAt: new Date(now.getTime() + soak * minuteMs + maxExtraMs).toISOString(),
      ...(held !== undefined && { held }),
      ...(services.length > 0 && { hasServices: true }),
    };
  };

type GameDayPorts = EvidencePorts & Pick<Ports, 'records'> & { readonly restarts: Restarts };

/**
 * Reads everything that determines whether a game day may start. Throws only if this Region's journal cannot be read.
 */
const readGameDayFacts = async (ports: GameDayPorts, subject: Subject): Promise<Omit<GameDayFacts, 'home' | 'now'>> => {
  const { name, datastore } = subject;
  const [members, incident, clientAlarms, dnsObstacle] = await Promise.all([
    Promise.all(Object.keys(datastore.replicationGroups).map((region) => readMember(ports, subject, region))),
    ports.journal.readIncident(name),
    readClientAlarms(ports, datastore),
    datastore.dns === 'none' ? undefined : checkDns(ports, subject),
  ]);
  return { members, incident, clientAlarms, dnsObstacle };
};

const readOutageFacts = async (
  ports: GameDayPorts,
  subject: Subject,
  home: Region,
): Promise<Pick<OutageFacts, 'automation' | 'hasPassedGameDay' | 'deployments' | 'promotedAt'>> => {
  const [observation, passedAt, deployments] = await Promise.all([
    observeDatastore(ports, { ...subject, purpose: 'dns' }),
    ports.journal.readNote(subject.name, rehearsed.gameDay),
    Promise.all([subject.here, home].map((region) => attemptOrUnknown(() => ports.functions.deploymentIn(region)))),
  ]);
  const isAcknowledged = 'by' in (assessAcknowledgement(observation) ?? {});
  return {
    automation: observation.automation,
    hasPassedGameDay: passedAt !== undefined,
    deployments,
    promotedAt: isAcknowledged ? undefined : newestPromotion(observation),
  };
};

/** The same check that the switchover out of the home Region makes. */
const checkDns = async (ports: GameDayPorts, subject: Subject): Promise<string | undefined> => {
  const observation = await observeDatastore(ports, { ...subject, purpose: 'dns' });
  return readDnsObstacle(ports, { observation, planned: plannedDns(ports, observation) });
};

const readMember = async (ports: GameDayPorts, subject: Subject, region: Region): Promise<MemberFacts> => {
  const { name, datastore } = subject;
  const [group, published, read, obstacles] = await Promise.all([
    ports.topology.readGroup(region, datastore.globalReplicationGroupId),
    readPublishedIn(ports, { region, name }),
    ports.parameters.readSwitch(region, name),
    attemptOrUnknown(() => readObstacles(ports, subject, region)),
  ]);
  const inForce = automationInForce(datastore.policy.automation, { read, now: ports.clock.now() });
  return { region, group, published, inForce, obstacles };
};

const readObstacles = async (
  { functions, journal }: GameDayPorts,
  { here, name }: Subject,
  region: Region,
): Promise<readonly Obstacle[]> =>
  region === here ? obstaclesIn(await journal.readReconcile(name)) : functions.obstaclesIn(region, name);

export const openGameDayStep = step(
  OpenInput,
  { clock, functions, journal, monitoring, parameters, records, restarts, secrets, topology },
  openGameDay,
);
export const handler = deployed(openGameDayStep);
