import { serviceName, type WithServices } from '../../functions/contract/ecs-services.ts';
import { isBlocking } from '../../functions/problems/problem.ts';
import { getRecordedHost } from '../../functions/restart/changes.ts';
import { isOverdue, type RegionServices } from '../../functions/restart/service-state.ts';
import { explainFailure } from '../failure.ts';
import { type Conclusion, checkedHeading, type LastCheck, type Row, toDisplayedFinding } from '../ready/readiness.ts';
import type { Session } from '../session.ts';
import { formatLocations } from '../text.ts';
import { readServices } from './read-services.ts';

/**
 * Whether a Region's ECS services would pick up a new endpoint. `Restart` checks every minute, but `checkedAt` can lag
 * by up to five minutes.
 */
export interface ServiceReadiness extends LastCheck {
  readonly kind: 'ecsServices';
  readonly isReady: boolean;
}

/** Returns one result for each Region in which one of these datastores or caches has services. Never rejects. */
export const readServiceReadiness = async (
  session: Session,
  caches: readonly (readonly [string, WithServices])[],
): Promise<readonly ServiceReadiness[]> => {
  const reads = caches.map(async ([datastore, cache]) =>
    (await readServices(session, cache)).map((each) => serviceReadiness(session, { ...each, datastore }, new Date())),
  );
  return (await Promise.all(reads)).flat();
};

/** Pure. */
export const serviceReadiness = (
  session: Pick<Session, 'place'>,
  { datastore, region, services, note: read }: RegionServices & { readonly datastore: string },
  now: Date,
): ServiceReadiness => {
  const base = { datastore, kind: 'ecsServices', region, checkedAt: undefined, findings: [], isReady: false } as const;
  if (read.outcome === 'dark') return { ...base, failure: 'not responding' };
  if (read.outcome !== 'answered') return { ...base, failure: explainFailure(read.detail, session.place(region)) };
  const note = read.value;
  const unchecked = services.map(serviceName).filter((name) => note?.services[name]?.findings === undefined);
  if (!note || unchecked.length > 0)
    return {
      ...base,
      failure: `${unchecked.join(', ')} not checked yet. Restart checks within a minute of a deployment`,
    };

  const findings = services.map(serviceName).flatMap((name) => {
    const { restart, findings: recorded = [] } = { ...note.services[name] };
    const stuck = restart?.stuck ? [{ reason: 'RestartStuck', detail: `${name}: ${restart.stuck.detail}` }] : [];
    return [...stuck, ...recorded].map((each) => ({ ...each, isBlocking: isBlocking(each) }));
  });
  const found = { ...base, checkedAt: note.checkedAt, findings };
  if (isOverdue(note, now))
    return { ...found, failure: 'Restart has not run recently. Check its log and its schedule' };
  if (!getRecordedHost(note, datastore))
    return { ...found, failure: 'no endpoint has been published in that Region yet' };
  return { ...found, isReady: !findings.some((each) => each.isBlocking) };
};

/** Pure. */
export const serviceReadinessRow = ({
  datastore,
  region,
  checkedAt = '',
  findings,
  failure,
}: ServiceReadiness): Row => {
  const where = `ECS services of ${datastore} in ${region}`;
  if (failure) return { where, state: 'unready', text: failure };
  const shown = findings.map((each) =>
    toDisplayedFinding(
      each,
      `${each.isBlocking ? 'Would not pick up a new endpoint' : 'Warning'}: ${each.reason}: ${each.detail}`,
    ),
  );
  return { where, ...checkedHeading(checkedAt, findings.length === 0), findings: shown };
};

/**
 * Builds the summary lines of `gdf ready`. They never report "ready" if an application would not pick up a new
 * endpoint. Pure.
 */
export const withServiceSummary = (
  conclusions: readonly Conclusion[],
  all: readonly ServiceReadiness[],
): readonly Conclusion[] => {
  const places = formatLocations(all.filter(({ isReady }) => !isReady));
  if (!places) return conclusions;
  const text = `Not ready: the ECS services of ${places} may not pick up a new endpoint.`;
  return [...conclusions.filter(({ state }) => state === 'unready'), { state: 'unready', text }];
};
