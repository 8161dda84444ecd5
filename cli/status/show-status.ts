import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { subjectsNamed } from '../caches/read-cache.ts';
import { statusOfCaches } from '../caches/show-caches.ts';
import { refusalsAmong, refuseBadCredentials } from '../failure.ts';
import { doAllFollow, serviceData } from '../services/service-status.ts';
import { type Connection, openSession, type Session } from '../session.ts';
import { terminal } from '../terminal.ts';
import { canAllWrite } from './clients.ts';
import { isLagCurrent } from './lag.ts';
import { openProblemsIn } from './open-problems.ts';
import { type RegionReading, roleOf } from './read-region.ts';
import { readStatus, type Status } from './read-status.ts';
import { leadOfStatus, statusLines } from './status-lines.ts';
import { statusVerdict } from './verdict.ts';

/**
 * Returns a function that reads and prints the state of one datastore, or of all. Its result is the exit status: 1 if
 * any clients cannot write, or if that is not known.
 */
export const showStatus = async (
  connection: Connection & { readonly watch?: true },
  name: string | undefined,
): Promise<() => Promise<number>> => {
  const session = await openSession(connection);
  const { datastores, caches } = subjectsNamed(session.config, name, connection);
  return async () => {
    const [found, backedUp] = await Promise.all([
      Promise.all(datastores.map(([each, datastore]) => readStatus(session, each, datastore))),
      statusOfCaches(session, caches),
    ]);
    refuseBadCredentials(
      session,
      found.flatMap(({ regions }) => regions.map(({ region, group }) => [region, group] as const)),
    );
    if (connection.watch) terminal.clear(...session.notices);
    const isJson = connection.output === 'json';
    const blocks = isJson ? [] : [...found.map((each) => statusLines(each, session)), ...backedUp.blocks];
    if (isJson) terminal.printData([...found.map(statusData), ...backedUp.data]);
    terminal.print(...blocks.flatMap((lines, index) => (index > 0 ? ['', ...lines] : lines)));
    terminal.say(...new Set([...found.flatMap((status) => failuresIn(session, status)), ...backedUp.failures]));
    if (blocks.length > 1)
      terminal.print(
        '',
        statusVerdict([
          ...found.map((each) => ({ name: each.name, ...leadOfStatus(each, session) })),
          ...backedUp.summaries,
        ]),
      );
    return backedUp.isWell && found.every(isWell) ? 0 : 1;
  };
};

const isWell = (status: Status): boolean => canAllWrite(status) && doAllFollow(status.services);

/** Why something was not read. A Region that does not answer needs no more words than its row has. */
const failuresIn = ({ place }: Session, { regions, record, flag }: Status): readonly string[] => [
  ...regions.flatMap(({ region, group, published, deployed, probe, incident, lag, alarms }) =>
    refusalsAmong([group, published, deployed, probe, incident, lag, alarms], place(region)),
  ),
  ...refusalsAmong([record], place('Route 53')),
  ...(flag ? refusalsAmong([flag.isRaised], place(flag.refuge)) : []),
];

/** The state of a datastore for programs. */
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
