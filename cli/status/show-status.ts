import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { cacheStatusData, cacheStatusLines, isCacheHealthy } from '../caches/cache-status.ts';
import { selectSubjects } from '../caches/read-cache.ts';
import { readCaches } from '../caches/read-caches.ts';
import { assertValidCredentials, explainRejections } from '../failure.ts';
import { ignoredCachesWarning, type Readings } from '../overview/frame.ts';
import { statusOverview } from '../overview/status-overview.ts';
import { areAllServicesCurrent, serviceData } from '../services/service-status.ts';
import { type Connection, openSession, type Session } from '../session.ts';
import { terminal } from '../terminal.ts';
import type { Line } from '../text.ts';
import { canAllWrite } from './clients.ts';
import { isLagCurrent } from './lag.ts';
import { listOpenProblems } from './open-problems.ts';
import { getReportedRole, type RegionReading } from './read-region.ts';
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
  const { datastores, caches } = selectSubjects(session.config, name, connection);
  return async () => {
    const [statuses, { readings, failures }] = await Promise.all([
      Promise.all(datastores.map(([each, datastore]) => readStatus(session, each, datastore))),
      readCaches(session, caches),
    ]);
    assertValidCredentials(
      session,
      statuses.flatMap(({ regions }) => regions.map(({ region, group }) => [region, group] as const)),
    );
    if (connection.watch) terminal.clear(...session.notices);
    if (connection.output === 'json')
      terminal.printData([...statuses.map(statusData), ...readings.map(cacheStatusData)]);
    else terminal.print(...formatStatus({ datastores: statuses, caches: readings }, session));
    terminal.say(...new Set([...statuses.flatMap((status) => describeFailures(session, status)), ...failures]));
    const areCachesHealthy = readings.every(isCacheHealthy);
    if (!statuses.every(isHealthy) || (caches.doCount && !areCachesHealthy)) return 1;
    if (!areCachesHealthy) terminal.print(ignoredCachesWarning);
    return 0;
  };
};

const formatStatus = ({ datastores, caches }: Readings, session: Session): readonly Line[] =>
  datastores.length + caches.length > 1
    ? statusOverview({ datastores, caches }, session)
    : [
        ...datastores.flatMap((each) => statusLines(each, session)),
        ...caches.flatMap((each) => cacheStatusLines(each, session.flags)),
      ];

const isHealthy = (status: Status): boolean => canAllWrite(status) && areAllServicesCurrent(status.services);

/** Explains the failed reads. An unreachable Region is omitted, because its row already shows that. */
const describeFailures = ({ place }: Session, { regions, record, flag }: Status): readonly string[] => [
  ...regions.flatMap(({ region, group, published, deployed, probe, incident, lag, alarms }) =>
    explainRejections([group, published, deployed, probe, incident, lag, alarms], place(region)),
  ),
  ...explainRejections([record], place('Route 53')),
  ...(flag ? explainRejections([flag.isRaised], place(flag.refuge)) : []),
];

/** Builds a datastore's status as JSON. */
const statusData = (status: Status) => {
  const { name, availability, regions, record, lastChange, readAt } = status;
  return {
    datastore: name,
    readAt: new Date(readAt).toISOString(),
    clients: { ...availability, writer: undefined },
    canAllWrite: isHealthy(status),
    services: serviceData(status.services),
    regions: regions.map((reading) => regionData(reading, status)),
    record: record && (record.outcome === 'answered' ? record : { outcome: record.outcome, detail: record.detail }),
    flag: status.flag,
    lastChange,
    problems: listOpenProblems(status).map(({ section: _, ...problem }) => problem),
  };
};

const regionData = (reading: RegionReading, status: Status) => {
  const { region, group, published, automation, deployed, lag, probe, incident } = reading;
  const isCurrent = isLagCurrent(reading, status);
  return {
    region,
    role: getReportedRole(reading),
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
