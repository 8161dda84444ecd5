import { getWorkflowName } from '../../functions/contract/deployment.ts';
import { names } from '../../functions/contract/names.ts';
import { truncateLine } from '../../functions/contract/sanitise-line.ts';
import type { Publication, TimelineEvent } from '../../report/contract.ts';
import { toIsoString } from '../../report/format.ts';
import type { DrillObservations, ObservedClient } from '../../report/source.ts';
import type { Entry } from '../history.ts';
import { RECENT_MS } from './checks/clients.ts';
import type { DrillCheckResult } from './checks.ts';
import type { Observation, Write } from './observation.ts';
import type { DrillKind } from './select-scenario.ts';
import { listDrillDelays } from './settings.ts';

/** Builds the parts of a report that do not come from AWS: the drill's faults, clients and checks. Pure. */
export const buildDrillObservations = (
  observation: Observation,
  {
    verdicts: checkResults,
    arranged: deviations,
  }: { readonly verdicts: readonly DrillCheckResult[]; readonly arranged: readonly string[] },
): DrillObservations => ({
  origin: getOrigin(observation),
  events: buildTimelineEvents(observation),
  clients: summariseClients(observation),
  heartbeats: listHeartbeatAges(observation),
  record: findDnsChange(observation),
  checks: checkResults.map(({ title, held: passed, violations }) => ({
    what: title,
    passed,
    details: violations.map((text) => truncateLine(text, maxDetailLength)),
  })),
  simulated: [
    ...listDrillDelays(observation).map(
      ({ what: description, ms, usualMs }) =>
        `${ms / 1000} s ${description}. The sandbox default is ${usualMs / 1000} s.`,
    ),
    ...deviations,
  ],
});

/** The maximum length of a detail. An error with its stack trace can be a page long. */
const maxDetailLength = 300;

const getOrigin = ({ scenario, milestones, entries }: Observation): DrillObservations['origin'] => {
  const gameDayStart = entries.find(
    ({ kind, name, detail }) =>
      kind === 'execution' && name === 'RUNNING' && getWorkflowName(String(detail?.stateMachine)) === names.gameDay,
  );
  const at = (scenario.kind === 'game-day' ? gameDayStart?.at : milestones.began) ?? entries[0]?.at ?? 0;
  return { at, description: originLabels[scenario.kind](scenario.home) };
};

const originLabels: Readonly<Record<DrillKind, (home: string) => string>> = {
  loss: (home) => `the loss of ${home}`,
  switchover: () => 'the switchover request',
  'game-day': () => 'the start of the game day',
};

const buildTimelineEvents = (observation: Observation): readonly TimelineEvent[] => {
  const { scenario, milestones, entries } = observation;
  const {
    began: startedAt,
    healed: healedAt,
    promotionWritable,
    promotionVisible,
    flagSeen,
    recordInSync,
    demoted: demotedAt,
  } = milestones;
  const origin = getOrigin(observation).at;
  return [
    ...(scenario.kind === 'loss' ? toOutageEvents(startedAt, healedAt, `${scenario.home} is cut off`) : []),
    ...(scenario.losesRoute53 ? toOutageEvents(startedAt, healedAt, "Route 53's control plane is down") : []),
    ...toChangeEvents(promotionWritable, `${scenario.standby} accepts writes`),
    ...toChangeEvents(promotionVisible, `ElastiCache reports ${scenario.standby} as the primary`),
    ...toChangeEvents(
      flagSeen,
      `Route 53 detects the takeover flag: ${scenario.takeoverName} points to ${scenario.standby}`,
    ),
    ...toChangeEvents(recordInSync, `${scenario.record} points to ${scenario.standby}`),
    ...toChangeEvents(demotedAt, `${scenario.home} replicates from the new primary`),
    ...entries
      .filter(({ kind, at }) => kind === 'page' && at >= origin)
      .map(({ at, region, detail }) => ({
        at: toIsoString(at),
        what: `${region} sends a page`,
        detail: String(detail?.subject),
        kind: 'people' as const,
      })),
  ];
};

const toOutageEvents = (
  from: number | undefined,
  to: number | undefined,
  description: string,
): readonly TimelineEvent[] =>
  from === undefined
    ? []
    : [
        {
          at: toIsoString(from),
          ...(to !== undefined && { until: toIsoString(to) }),
          what: description,
          kind: 'trouble',
        },
      ];

const toChangeEvents = (at: number | undefined, description: string): readonly TimelineEvent[] =>
  at === undefined ? [] : [{ at: toIsoString(at), what: description, kind: 'change' }];

const summariseClients = ({
  scenario,
  clients,
  stored: storedKeys,
  defaultClient,
  clientsStoppedAt,
}: Observation): readonly ObservedClient[] => [
  ...clients.map(({ name, writes }) => ({
    name: `${name} client`,
    isSetUp: true,
    acknowledged: writes.length,
    lost: writes.filter(({ key, value }) => storedKeys.get(key)?.value !== value).length,
    writes: writes.flatMap(({ at, region }) => (region === undefined ? [] : [{ at, region }])),
    waits: [...findDowntimes(writes), ...findOngoingDowntime(writes, clientsStoppedAt)],
  })),
  {
    name: `client with default settings${scenario.proxy ? ', through the proxy' : ''}`,
    isSetUp: scenario.proxy === true,
    acknowledged: defaultClient.length,
    lost: defaultClient.filter(({ key }) => !storedKeys.has(key)).length,
    writes: [],
    waits: [],
  },
];

/**
 * A client's downtime lasts from the last write that one Region acknowledged to the first write that another Region
 * acknowledged.
 */
const findDowntimes = (writes: readonly Write[]): ObservedClient['waits'] =>
  writes.flatMap(({ at, region }, index) => {
    const before = writes[index - 1];
    return before && before.region !== region ? [{ from: before.at, to: at }] : [];
  });

/** A client that never recovered has a downtime with no end. */
const findOngoingDowntime = (writes: readonly Write[], stoppedAt: number): ObservedClient['waits'] => {
  const last = writes.at(-1);
  return last && writes.every(({ region }) => region === last.region) && stoppedAt - last.at > RECENT_MS
    ? [{ from: last.at }]
    : [];
};

/** Returns the age of the latest heartbeat at each `Probe` check while the standby was a secondary. */
const listHeartbeatAges = ({ entries, scenario }: Observation): DrillObservations['heartbeats'] =>
  entries.flatMap(({ name, region, detail }) => {
    const { item, role, lookedAt, lastDelayMs, shards } = Object(detail?.after);
    if (name !== 'dynamodb:PutItem' || region !== scenario.standby || item !== 'probe' || role !== 'SECONDARY')
      return [];
    const heartbeatTimes = Object.values(shards ?? []).map((shard) => Number(Object(shard).heartbeatMovedAt));
    const ageMs = lookedAt - Math.min(...heartbeatTimes) + lastDelayMs;
    return Number.isFinite(ageMs) ? [{ at: lookedAt, ageMs }] : [];
  });

/** Returns the latest change to the clients' DNS record. */
const findDnsChange = ({ entries, scenario, milestones }: Observation): Publication | undefined => {
  const { promotionCalled = Number.POSITIVE_INFINITY } = milestones;
  const changes = entries.filter(
    ({ at, kind, name }) => kind === 'effect' && at >= promotionCalled && name === 'route53:ChangeResourceRecordSets',
  );
  const [first, last] = [changes[0], changes.at(-1)];
  if (!first || !last) return undefined;
  const [before, after] = [
    findCnameTarget(first, 'before', scenario.record),
    findCnameTarget(last, 'changes', scenario.record),
  ];
  return {
    what: scenario.record,
    where: 'Route 53',
    at: toIsoString(last.at),
    ...(before !== undefined && { before: { endpoint: before } }),
    ...(after !== undefined && { after: { endpoint: after } }),
  };
};

const findCnameTarget = ({ detail }: Entry, member: 'before' | 'changes', record: string): string | undefined => {
  const sets: unknown[] = Object.values(Object(detail?.[member]));
  const recordSet = sets.map(Object).findLast(({ name, type }) => type === 'CNAME' && String(name).startsWith(record));
  return recordSet && String(Object.values(Object(recordSet.values))[0]);
};
