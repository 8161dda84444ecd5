import { findCacheOutage } from '../caches/cache-clients.ts';
import {
  cacheReadinessRow,
  evaluateCacheReadiness,
  expiryLines,
  outageLines,
  summariseCacheReadiness,
} from '../caches/cache-readiness.ts';
import { type CacheState, selectSubjects } from '../caches/read-cache.ts';
import { readCaches } from '../caches/read-caches.ts';
import { ignoredCachesWarning, type Readings } from '../overview/frame.ts';
import { readyOverview } from '../overview/ready-overview.ts';
import {
  readServiceReadiness,
  type ServiceReadiness,
  serviceReadinessRow,
  withServiceSummary,
} from '../services/service-readiness.ts';
import { type Connection, openSession, type Session } from '../session.ts';
import { readStatus, type Status } from '../status/read-status.ts';
import { terminal } from '../terminal.ts';
import { type Line, warning } from '../text.ts';
import { clusterModeMismatchWarning } from './cluster-mode.ts';
import {
  currentStatusLines,
  isReady,
  readinessLines,
  readinessOfStatus,
  summariseReadiness,
} from './datastore-readiness.ts';
import { conclusionLine, rowLines } from './readiness.ts';

/**
 * Prints the problems that `Reconcile` found in each Region that would affect the next failover. Returns the exit
 * status, which is 1 if a problem blocks a failover, if a Region has not run a check recently, or during an outage.
 */
export const showReadiness = async (connection: Connection, name: string | undefined): Promise<number> => {
  const session = await openSession(connection);
  const { datastores, caches } = selectSubjects(session.config, name, connection);
  const reads = datastores.map(([each, datastore]) => readStatus(session, each, datastore));
  const [statuses, { readings, failures }, services] = await Promise.all([
    Promise.all(reads),
    readCaches(session, caches),
    readServiceReadiness(session, [...datastores, ...caches.shown]),
  ]);
  const all = statuses.flatMap((status) => readinessOfStatus(session, status));
  const restores = readings.flatMap(evaluateCacheReadiness);
  const [isJson, isOverview] = [connection.output === 'json', statuses.length + readings.length > 1];
  const format = isOverview ? readyOverview : detailLines;
  if (isJson) terminal.printData([...all, ...restores, ...services]);
  else terminal.print(...format({ datastores: statuses, caches: readings, services }, session));
  terminal.say(...failures, ...readings.flatMap(cacheSettingWarnings), ...statuses.flatMap(datastoreSettingWarnings));
  const conclusions = withServiceSummary([...summariseReadiness(all), ...summariseCacheReadiness(restores)], services);
  if (!isJson) terminal.print(...conclusions.map(conclusionLine));
  const unready = [...restores, ...services].filter((each) => !each.isReady);
  const isCounted = unready.some(
    ({ datastore }) => caches.doCount || Object.hasOwn(session.config.datastores, datastore),
  );
  if (isCounted || !all.every((each) => isReady(each, Date.now()))) return 1;
  if (unready.length > 0) terminal.print(ignoredCachesWarning);
  else if (isOverview && !isJson && readings.some(findCacheOutage)) terminal.print(ignoredOutageWarning);
  return 0;
};

const ignoredOutageWarning = warning(
  'The exit status is 0 because a backed-up cache that is down can still be ready for a restore.',
);

const detailLines = (
  { datastores, caches, services }: Readings & { readonly services: readonly ServiceReadiness[] },
  session: Session,
): readonly Line[] => [
  ...datastores.flatMap((each) => readinessOfStatus(session, each)).flatMap((each) => readinessLines(session, each)),
  ...caches
    .flatMap(evaluateCacheReadiness)
    .flatMap((readiness) => rowLines(session.config, cacheReadinessRow(session, { readiness, now: new Date() }))),
  ...caches.flatMap(expiryLines),
  ...caches.flatMap((each) => outageLines(each, session.flags)),
  ...services.flatMap((each) => rowLines(session.config, serviceReadinessRow(each))),
  '',
  ...datastores.flatMap((each) => currentStatusLines(each, session)),
];

const datastoreSettingWarnings = ({ name, datastore: { clusterMode }, regions }: Status): readonly string[] =>
  clusterModeMismatchWarning({ path: `datastores.${name}`, clusterMode, regions });

/** The other cache types have only one mode. */
const cacheSettingWarnings = ({
  name,
  cache: { kind, clusterMode },
  follows,
  regions,
}: CacheState): readonly string[] =>
  follows === undefined && kind === undefined
    ? clusterModeMismatchWarning({ path: `backups.${name}`, clusterMode, regions })
    : [];
