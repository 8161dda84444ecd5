import { outageOf } from '../caches/cache-clients.ts';
import {
  cacheReadiness,
  cacheReadinessRow,
  cacheReadinessVerdict,
  expiryLines,
  outageLines,
} from '../caches/cache-readiness.ts';
import { type CacheReading, subjectsNamed } from '../caches/read-cache.ts';
import { readCaches } from '../caches/read-caches.ts';
import { type Readings, uncountedCaches } from '../overview/frame.ts';
import { readyOverview } from '../overview/ready-overview.ts';
import {
  readinessOfServices,
  type ServiceReadiness,
  serviceReadinessRow,
  withServiceVerdict,
} from '../services/service-readiness.ts';
import { type Connection, openSession, type Session } from '../session.ts';
import { readStatus, type Status } from '../status/read-status.ts';
import { terminal } from '../terminal.ts';
import { type Line, warning } from '../text.ts';
import { onWrongClusterMode } from './cluster-mode.ts';
import { isReady, nowLines, readinessLines, readinessOfStatus, readinessVerdict } from './datastore-readiness.ts';
import { conclusionLine, rowLines } from './readiness.ts';

/**
 * Prints the problems that `Reconcile` found in each Region that would affect the next failover. Returns the exit
 * status, which is 1 if a problem blocks a failover, if a Region has not run a check recently, or during an outage.
 */
export const showReadiness = async (connection: Connection, name: string | undefined): Promise<number> => {
  const session = await openSession(connection);
  const { datastores, caches } = subjectsNamed(session.config, name, connection);
  const reads = datastores.map(([each, datastore]) => readStatus(session, each, datastore));
  const [found, { readings, failures }, services] = await Promise.all([
    Promise.all(reads),
    readCaches(session, caches),
    readinessOfServices(session, [...datastores, ...caches.shown]),
  ]);
  const all = found.flatMap((status) => readinessOfStatus(session, status));
  const restores = readings.flatMap(cacheReadiness);
  const [isJson, isOverview] = [connection.output === 'json', found.length + readings.length > 1];
  const linesOf = isOverview ? readyOverview : detailLines;
  if (isJson) terminal.printData([...all, ...restores, ...services]);
  else terminal.print(...linesOf({ datastores: found, caches: readings, services }, session));
  terminal.say(...failures, ...readings.flatMap(onCacheSettings), ...found.flatMap(onSettings));
  const verdicts = withServiceVerdict([...readinessVerdict(all), ...cacheReadinessVerdict(restores)], services);
  if (!isJson) terminal.print(...verdicts.map(conclusionLine));
  const unready = [...restores, ...services].filter((each) => !each.isReady);
  const isCounted = unready.some(
    ({ datastore }) => caches.doCount || Object.hasOwn(session.config.datastores, datastore),
  );
  if (isCounted || !all.every((each) => isReady(each, Date.now()))) return 1;
  if (unready.length > 0) terminal.print(uncountedCaches);
  else if (isOverview && !isJson && readings.some(outageOf)) terminal.print(uncountedOutage);
  return 0;
};

const uncountedOutage = warning(
  'The exit status is 0 because a backed-up cache that is down can still be ready for a restore.',
);

const detailLines = (
  { datastores, caches, services }: Readings & { readonly services: readonly ServiceReadiness[] },
  session: Session,
): readonly Line[] => [
  ...datastores.flatMap((each) => readinessOfStatus(session, each)).flatMap((each) => readinessLines(session, each)),
  ...caches
    .flatMap(cacheReadiness)
    .flatMap((readiness) => rowLines(session.config, cacheReadinessRow(session, { readiness, now: new Date() }))),
  ...caches.flatMap(expiryLines),
  ...caches.flatMap((each) => outageLines(each, session.flags)),
  ...services.flatMap((each) => rowLines(session.config, serviceReadinessRow(each))),
  '',
  ...datastores.flatMap((each) => nowLines(each, session)),
];

const onSettings = ({ name, datastore: { clusterMode }, regions }: Status): readonly string[] =>
  onWrongClusterMode({ path: `datastores.${name}`, clusterMode, regions });

/** The other cache types have only one mode. */
const onCacheSettings = ({ name, cache: { kind, clusterMode }, follows, regions }: CacheReading): readonly string[] =>
  follows === undefined && kind === undefined
    ? onWrongClusterMode({ path: `backups.${name}`, clusterMode, regions })
    : [];
