import * as fc from 'fast-check';
import type { RegionStatus } from '../../../cli/inspect/datastore/read-region.ts';
import type { Status } from '../../../cli/inspect/datastore/read-status.ts';
import { evaluateStoredAvailability } from '../../../cli/inspect/datastore/stored-availability.ts';
import { getExtraObservations } from '../../../functions/advice/extra-observations.ts';
import type { ProbeMemory } from '../../../functions/contract/journal.ts';
import type { TouchResponse } from '../../../functions/contract/touch.ts';
import { applyCheckResult } from '../../../functions/decision/probe-history.ts';
import { assessObservation } from '../../../functions/health/assess-observation.ts';
import { toFailedWrite } from '../../../functions/health/failed-write.ts';
import { findStandbyDownReason } from '../../../functions/health/standby.ts';
import { getOutageSeverity } from '../../../functions/paging/severity.ts';
import { listFailoverBlockers, reviewAlerts } from '../../../functions/problems/active-alerts.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { answered, failed, primaryLost, recordOf, shardLook, touchAnswer } from '../../support/readings.ts';
import { ago, east, instant, memberView, now, sessions, west } from '../../support/sessions.ts';
import { intent } from '../../support/standing.ts';
import { third, threeSessions, threeView } from '../../support/three-regions.ts';

const refusals = ['OOM', 'MAXCLIENTS', 'NOREPLICAS', 'LOADING', 'MISCONF', 'CLUSTERDOWN'] as const;

/** The ground truth for a datastore whose primary is us-east-1. Each fault has lasted for `checks` health checks. */
export const worlds = fc.record({
  primary: fc.constantFrom('well', 'nodes lost', 'Region lost', ...refusals),
  isStandbyDown: fc.boolean(),
  /** An operator is removing the cluster in us-west-2 from the Global Datastore. */
  membership: fc.constantFrom('associated', 'associated', 'disassociating', 'left'),
  /** A third Region that comes before us-west-2 in `preference`. `unread`: gdf cannot read its journal. */
  preferred: fc.constantFrom('none', 'none', 'well', 'unread', 'lost', 'unable', 'disassociating'),
  change: fc.constantFrom('none', 'scaling', 'promotion'),
  checks: fc.constantFrom(6, 20, 70),
});
type Drawn = typeof worlds extends fc.Arbitrary<infer T> ? T : never;
/** An authentication failure is never generated, because it is not an outage for clients. */
export type World = Omit<Drawn, 'primary'> & { readonly primary: Drawn['primary'] | 'WRONGPASS' };

export const calm: World = {
  primary: 'well',
  isStandbyDown: false,
  membership: 'associated',
  preferred: 'none',
  change: 'none',
  checks: 6,
};

const datastoreOf = ({ preferred }: World) => ({
  ...(preferred === 'none' ? sessions : { ...threeSessions, preference: [third, west] }),
  dns: 'none' as const,
  clientAlarms: [],
});

const { role: _, globalReplicationGroupId: __, ...alone } = memberView(west, 'SECONDARY');

const viewOf = ({ membership, preferred, change }: World) => {
  const memberships = { [west]: membership, ...(preferred === 'disassociating' && { [third]: preferred }) };
  const members = threeView(east, { memberships }).members.filter(
    ({ region, status }) => status !== 'left' && (region !== third || preferred !== 'none'),
  );
  const idle = members.length > 1 ? 'available' : 'primary-only';
  return { status: change === 'none' ? idle : 'modifying', members };
};

/** Returns the `TouchCache` response in a Region, `left` checks ago. */
const touchIn = (world: World, region: string, left: number): TouchResponse => {
  const isFaulty = left < world.checks;
  const fault = isFaulty ? world.primary : 'well';
  const [wrote, isLost] = [fault === 'well', fault.endsWith('lost')];
  const refusal = wrote || isLost ? undefined : fault;
  const [beat, moved] = [wrote ? left : world.checks, isLost ? world.checks : left];
  const shard = shardLook({
    heartbeat: { count: 100 - beat, writtenAt: ago(beat * 10) },
    offset: { stream: 'a', position: (100 - moved) * 10_000 },
    ...(region === east && { role: 'master', beat: wrote, refusal }),
  });
  const isDown = region === east ? isLost : region === west && isFaulty && world.isStandbyDown;
  return touchAnswer({
    local: isDown ? { reach: 'unreachable', shards: [] } : { reach: 'alive', shards: [shard] },
    remote: region === east ? undefined : { reach: isLost ? 'unreachable' : 'alive', wrote, refusal },
  });
};

const probeIn = (world: World, region: string): ProbeMemory | undefined => {
  const role = region === east ? 'PRIMARY' : 'SECONDARY';
  let probe: ProbeMemory | undefined;
  for (let left = world.checks + 3; left >= 0; left--) {
    const response = touchIn(world, region, left);
    const check = { datastore: 'sessions', role, response, at: ago(left * 10), intervalMs: 10_000 } as const;
    probe = { ...applyCheckResult(probe, check), failedWrite: toFailedWrite(response, { role, to: east }) };
  }
  return probe;
};

/** Returns the primary Region's assessment of a world, given what each standby has stored. */
export const observePrimary = (world: World, { regions }: Status) => {
  const observation = primaryLost({
    localRegion: east,
    datastore: datastoreOf(world),
    clientAlarms: [],
    groups: new Map(regions.map(({ region, group }) => [region, group])),
    published: new Map(regions.map(({ region, published }) => [region, published])),
    member: answered(memberView(east, 'PRIMARY')),
    touchResult: answered(touchIn(world, east, 0)),
    probe: probeIn(world, east),
  });
  const assessed = assessObservation(
    observation,
    valueOrUndefined(regions.find(({ region }) => region === east)?.state),
  );
  const blockers = new Map(
    regions.flatMap(({ region, state }) =>
      state.outcome === 'answered' ? [[region, listFailoverBlockers(state.value)] as const] : [],
    ),
  );
  const extraObservations = getExtraObservations(observation, assessed, blockers);
  return { evidence: assessed.evidence, availability: assessed.health.availability, extraObservations };
};

export const parts = ['group', 'published', 'probe', 'incident', 'state', 'alarms'] as const;
export type Unread = readonly (readonly [region: string, part: (typeof parts)[number]])[];

/**
 * Returns the standby Region's assessment of a world and the stored state that gdf then finds, excluding the parts that
 * gdf cannot read.
 */
export const observeWorld = (world: World, unread: Unread = []) => {
  const since = ago(world.checks * 10);
  const isLost = world.primary === 'Region lost';
  const datastore = datastoreOf(world);
  const members = Object.keys(datastore.replicationGroups);
  const isUnreachable = (region: string) => (region === east ? isLost : region === third && world.preferred === 'lost');
  const group = answered(viewOf(world));
  const published = answered(recordOf(east, 1));
  const call = world.change === 'promotion' ? intent(2, { calledAt: instant(since) }) : undefined;
  const memory = {
    datastore: 'sessions',
    sawItselfSecondary: true,
    attempts: 0,
    checkedAheadAt: instant(since),
    changingSince: since,
    inabilities:
      world.preferred === 'unable' ? [{ region: third, detail: 'no keys', seenAt: now, countsFrom: since }] : [],
  };
  const observation = primaryLost({
    datastore,
    clientAlarms: [],
    groups: new Map(members.map((region) => [region, isUnreachable(region) ? failed('dark') : group])),
    ...(world.membership === 'left' && { member: answered(alone) }),
    touchResult: answered(touchIn(world, west, 0)),
    probe: probeIn(world, west),
    incident: { datastore: 'sessions', intent: call, epoch: call?.epoch },
  });
  const assessed = assessObservation(observation, memory);
  const { availability } = assessed.health;

  const [at, gravity, detail] = [
    instant(since),
    getOutageSeverity(availability, { isUnreachable: isLost }),
    findStandbyDownReason(observation),
  ];
  const outage = {
    since: at,
    downSince: at,
    told: [{ topic: 'held:', at }],
    worst: { gravity, since: at },
    revision: 1,
  };
  const { activeAlerts } = reviewAlerts([], {
    problems: detail ? [{ reason: 'StandbyDown', detail }] : [],
    now: new Date(now),
  });
  const regions = members.map((region): RegionStatus => {
    const silent = parts.filter(
      (part) =>
        isUnreachable(region) ||
        (region === third && world.preferred === 'unread' && part === 'state') ||
        unread.some(([r, p]) => r === region && p === part),
    );
    return {
      ...{ region, group, published, alarms: answered([]), lag: answered(undefined) },
      automation: { automation: 'auto' },
      probe: answered(probeIn(world, region)),
      incident: answered(
        region === west ? { ...observation.incident, ...(gravity > 0 && { outage }) } : { datastore: 'sessions' },
      ),
      state: answered(region === west ? { ...memory, standing: activeAlerts } : memory),
      ...Object.fromEntries(silent.map((part) => [part, failed('dark')])),
    };
  });
  const stored = { datastore, regions, readAt: now };
  const status: Status = {
    ...stored,
    name: 'sessions',
    availability: evaluateStoredAvailability(stored),
    lastChange: undefined,
  };
  return { evidence: assessed.evidence, beside: getExtraObservations(observation, assessed), availability, status };
};
