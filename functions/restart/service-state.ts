import type { SeenService } from '../contract/availability.ts';
import { type EcsService, serviceName } from '../contract/ecs-services.ts';
import type { Obstacle } from '../contract/journal.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import type { Region } from '../contract/region.ts';
import type { Restart, RestartNote, ServiceNote } from '../contract/restarts.ts';
import { hasHost } from '../paging/lead/groups.ts';
import type { CallResult } from '../ports.ts';
import { ageOf, durationOf, minuteMs } from '../shared/time.ts';
import { addressOf, hostIn } from './changes.ts';

/** Where a service stands, by the note of its Region. Pages, gdf, the report and game days share this judgement. */

/** The pass of each minute renews `checkedAt` after this time, if nothing else has changed. */
export const renewMs = 4.5 * minuteMs;
const overdueMs = renewMs + 3 * minuteMs;

export interface ServiceState extends Pick<SeenService, 'state'> {
  readonly detail: string;
}

/** The services of a datastore or cache in one Region, and what `Restart` has noted there. */
export interface RegionServices {
  readonly region: Region;
  readonly services: readonly EcsService[];
  readonly note: CallResult<RestartNote | undefined>;
}

export interface PlacedState extends EcsService, SeenService, ServiceState {
  /** What would hinder its next restart. Absent if nothing was found. */
  readonly findings?: readonly Obstacle[];
}

interface Question {
  readonly regions: readonly RegionServices[];
  /** The parameter of the highest epoch that any Region shows. A Region that has returned may have an older one. */
  readonly published: PublishedEndpoint | undefined;
  readonly now: Date;
}

/** The state of each service of a datastore or cache. */
export const statesIn = ({ regions, published, now }: Question): readonly PlacedState[] =>
  regions.flatMap(({ region, services, note }) =>
    services.map((service): PlacedState => {
      const unknown = (detail: string) => ({ ...service, region, state: 'unknown', detail }) as const;
      if (note.outcome === 'dark') return { ...unknown('its Region does not answer'), isSilent: true };
      if (note.outcome !== 'answered') return unknown(`the note of Restart cannot be read: ${note.detail}`);
      if (!published) return unknown('no published host was read');
      const { isIdle, findings = [] } = { ...note.value?.services[serviceName(service)] };
      const state = serviceState(note.value, { service, published, now });
      return { ...service, region, ...state, ...(isIdle && { isIdle }), ...(findings.length > 0 && { findings }) };
    }),
  );

/** Whether the pass of each minute has stopped. */
export const isOverdue = ({ checkedAt }: RestartNote, now: Date): boolean =>
  checkedAt !== undefined && ageOf(checkedAt, now.getTime()) > overdueMs;

export const serviceState = (
  note: RestartNote | undefined,
  { service, published, now }: { service: EcsService; published: PublishedEndpoint; now: Date },
): ServiceState => {
  const host = note && hostIn(note, published.datastore);
  if (!note || !host) return { state: 'unknown', detail: 'Restart has not seen a host there yet' };
  if (isOverdue(note, now)) return { state: 'unknown', detail: 'Restart has not run there lately' };
  if (host.address !== addressOf(published))
    return { state: 'behind', detail: `new tasks there still get ${host.address}` };
  return stateOfService({ ...note.services[serviceName(service)] });
};

export const noTasks = 'it has no tasks';

/** The state of a service against the hosts that its own Region publishes. */
export const stateOfService = ({ restart, isIdle, otherHost }: ServiceNote): ServiceState => {
  const found: ServiceState = restart
    ? stateOfRestart(restart)
    : { state: 'unchanged', detail: 'the host has not changed since it was listed' };
  if (!hasHost(found)) return found;
  if (isIdle) return { ...found, detail: noTasks };
  return otherHost === undefined ? found : { ...found, detail: `${found.detail}, but ${otherHost}` };
};

/** The same by its restart alone, which may be one of the past. */
export const stateOfRestart = ({ state, stuck, progress, changedAt, at }: Restart): ServiceState => {
  if (state === 'follows')
    return {
      state,
      detail: `no old task was left ${durationOf(Date.parse(at) - Date.parse(changedAt))} after the change`,
    };
  if (stuck) return { state: 'stuck', detail: stuck.detail };
  return {
    state: 'restarting',
    detail: progress ?? (state === 'due' ? 'ECS is about to be called' : 'ECS was called'),
  };
};

const verbs: Readonly<Record<ServiceState['state'], string>> = {
  unchanged: 'needs no restart',
  restarting: 'is restarting',
  follows: 'follows',
  stuck: 'is stuck',
  behind: 'is behind',
  unknown: 'is not known to follow',
};

/** `production/web in us-west-2 is restarting: …`, without a full stop. */
export const lineOf = (each: PlacedState): string =>
  `${serviceName(each)} in ${each.region} ${verbs[each.state]}: ${each.detail}`;
