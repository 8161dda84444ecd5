import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { cacheStatusData, cacheStatusLines, isCacheWell } from '../caches/cache-status.ts';
import { subjectsNamed } from '../caches/read-cache.ts';
import { readCaches } from '../caches/read-caches.ts';
import { refusalsAmong, refuseBadCredentials } from '../failure.ts';
import { type Readings, uncountedCaches } from '../overview/frame.ts';
import { statusOverview } from '../overview/status-overview.ts';
import { doAllFollow, serviceData } from '../services/service-status.ts';
import { type Connection, openSession, type Session } from '../session.ts';
import { terminal } from '../terminal.ts';
import type { Line } from '../text.ts';
import { canAllWrite } from './clients.ts';
import { isLagCurrent } from './lag.ts';
import { openProblemsIn } from './open-problems.ts';
import { type RegionReading, roleOf } from './read-region.ts';
import { readStatus, type Status } from './read-status.ts';
import { statusLines } from './status-lines.ts';

/**
 * Returns a function that reads and prints the status of one datastore or of all datastores. That function returns the
 * exit status, which is 1 if any clients cannot write or if write availability is unknown.
 */
export const showStatus = async (
  connection: Connection & { readonly watch?: true },
  name: string | undefined,
): Promise<() => Promise<number>> => {
  const session = await openSession(connection);
  const { datastores, caches } = subjectsNamed(session.config, name, connection);
  return async () => {
    const [found, { readings, failures }] = await Promise.all([
      Promise.all(datastores.map(([each, datastore]) => readStatus(session, each, datastore))),
      readCaches(session, caches),
    ]);
    refuseBadCredentials(
      session,
      found.flatMap(({ regions }) => regions.map(({ region, group }) => [region, group] as const)),
    );
    if (connection.watch) terminal.clear(...session.notices);
    if (connection.output === 'json') terminal.printData([...found.map(statusData), ...readings.map(cacheStatusData)]);
    else terminal.print(...linesFor({ datastores: found, caches: readings }, session));
    terminal.say(...new Set([...found.flatMap((status) => failuresIn(session, status)), ...failures]));
    const areCachesWell = readings.every(isCacheWell);
    if (!found.every(isWell) || (caches.doCount && !areCachesWell)) return 1;
    if (!areCachesWell) terminal.print(uncountedCaches);
    return 0;
  };
};

const linesFor = ({ datastores, caches }: Readings, session: Session): readonly Line[] =>
  datastores.length + caches.length > 1
    ? statusOverview({ datastores, caches }, session)
    : [
        ...datastores.flatMap((each) => statusLines(each, session)),
        ...caches.flatMap((each) => cacheStatusLines(each, session.flags)),
      ];

const isWell = (status: Status): boolean => canAllWrite(status) && doAllFollow(status.services);

/** Explains the failed reads. An unreachable Region is omitted, because its row already shows that. */
const failuresIn = ({ place }: Session, { regions, record, flag }: Status): readonly string[] => [
  ...regions.flatMap(({ region, group, published, deployed, probe, incident, lag, alarms }) =>
    refusalsAmong([group, published, deployed, probe, incident, lag, alarms], place(region)),
  ),
  ...refusalsAmong([record], place('Route 53')),
  ...(flag ? refusalsAmong([flag.isRaised], place(flag.refuge)) : []),
];

/** Builds a datastore's status as JSON. */
const statusData = (status: Status) => {
  const { name, availability, regions, record, lastChange, readAt } = status;
  return {
    datastore: name,
    readAt: new Date(readAt).toISOString(),
    clients: { ...availability, writer: undefined },
    canAllWrite: isWell(status),
    services: serviceData(status.services),
    regions: regions.map((reading) => regionData(reading, status)),
    record: record && (record.outcome === 'answered' ? record : { outcome: record.outcome, detail: record.detail }),
    flag: status.flag,
    lastChange,
    problems: openProblemsIn(status).map(({ section: _, ...problem }) => problem),
  };
};

const regionData = (reading: RegionReading, status: Status) => {
  const { region, group, published, automation, deployed, lag, probe, incident } = reading;
  const isCurrent = isLagCurrent(reading, status);
  return {
    region,
    role: roleOf(reading),
    ...(group.outcome !== 'answered' && { failure: { outcome: group.outcome, detail: group.detail } }),
    status: valueIfAnswered(group)?.status,
    replicationLagSeconds: isCurrent ? valueIfAnswered(lag) : undefined,
    heartbeatDelayMs: valueIfAnswered(probe)?.lastDelayMs,
    isLagCurrent: isCurrent,
    published: valueIfAnswered(published),
    automation,
    differsFromFile: valueIfAnswered(deployed)?.isOther,
    outage: valueIfAnswered(incident)?.outage,
    claim: valueIfAnswered(incident)?.claim,
    approval: valueIfAnswered(incident)?.approval,
  };
};
