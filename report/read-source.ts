import { listEcsServices } from '../functions/contract/ecs-services.ts';
import { parseJson } from '../functions/contract/parse-json.ts';
import { PublishedEndpoint } from '../functions/contract/published-endpoint.ts';
import { minuteMs } from '../functions/shared/time.ts';
import { getTargetHost } from '../functions/state/published-parameter.ts';
import type { ReportedDatastore, Window } from './aws/connect.ts';
import { readAlarms, readMetrics } from './aws/read-cloudwatch.ts';
import { readPublished } from './aws/read-published.ts';
import { readRestarts } from './aws/read-restarts.ts';
import { getRestoreOutageStart } from './compose/restore-outage.ts';
import { extractRunFacts, getOutageStart } from './compose/run-facts.ts';
import { describeReadError } from './failure.ts';
import { findRequestingRuns } from './find-requesting-runs.ts';
import { findRun, readOtherRuns } from './find-run.ts';
import { readHistory } from './read-history.ts';
import type { PublishedVersion, RunRecord, Source } from './source.ts';

/**
 * Reads all data for a run's report from every Region that responds. `run` is an execution name or ARN. It defaults to
 * the latest run that made a change, or otherwise the latest run. Read-only.
 */
export const readSource = async (
  subject: ReportedDatastore,
  { run, now }: { run?: string; now: number },
): Promise<Source> => {
  const { connect, deployment, datastore, regions } = subject;
  const history = await readHistory(subject);
  const unread = [...history.unread];
  const attempt = async <T>(what: string, fallback: T, read: () => Promise<T>): Promise<T> => {
    try {
      return await read();
    } catch (error) {
      unread.push(`${what}: ${describeReadError(error)}`);
      return fallback;
    }
  };

  const main = await findRun(subject, history.runs, run);
  const recorded = await attempt('the other runs', [], () => readOtherRuns(subject, main, history.runs));
  const window = computeWindow([main, ...recorded], now);
  const published: Record<string, readonly PublishedVersion[]> = {};
  const read = await Promise.all(
    regions.map(async (region) => {
      const place = { connect, deployment, datastore, region };
      const services = listEcsServices(subject, region);
      const [versions, alarms, askers, note] = await Promise.all([
        attempt(`the parameter in ${region}`, [], () => readPublished(place)),
        attempt(`the alarms in ${region}`, [], () => readAlarms(place, window)),
        attempt(`the approval requests in ${region}`, [], () =>
          findRequestingRuns(place, { main, past: history.runs, now }),
        ),
        services.length > 0 ? attempt(`the restarts in ${region}`, undefined, () => readRestarts(place)) : undefined,
      ]);
      published[region] = versions;
      const hosts = listPublishedHosts(versions, { region, window });
      return {
        alarms,
        askers,
        services: services.length > 0 ? [{ region, services, note }] : [],
        metrics:
          hosts.length > 0
            ? await attempt(`the metrics in ${region}`, [], () => readMetrics(place, { hosts, window, now }))
            : [],
      };
    }),
  );
  return {
    datastore,
    run: main,
    others: mergeRequestingRuns(
      recorded,
      read.flatMap(({ askers }) => askers),
    ),
    published,
    services: read.flatMap(({ services }) => services),
    unread,
    readAt: now,
    alarms: read.flatMap(({ alarms }) => alarms),
    metrics: read.flatMap(({ metrics }) => metrics),
  };
};

/** Prefers the execution, which has more detail than the journal record of the same run. */
const mergeRequestingRuns = (recorded: readonly RunRecord[], askers: readonly RunRecord[]): readonly RunRecord[] => {
  if (askers.length === 0) return recorded;
  const byName = new Map([...recorded, ...askers].map((run) => [`${run.region} ${run.name}`, run]));
  return [...byName.values()].sort((a, b) => b.startedAt - a.startedAt);
};

/** The time shown before and after the runs, for comparison. */
const marginMs = 10 * minuteMs;

const getStart = (run: RunRecord): number =>
  Math.min(
    run.startedAt,
    getOutageStart(extractRunFacts(run))?.firstBadAt ?? getRestoreOutageStart(run) ?? run.startedAt,
  );

const computeWindow = (runs: readonly RunRecord[], now: number): Window => ({
  from: Math.min(...runs.map(getStart)) - marginMs,
  to: Math.min(now, Math.max(...runs.map(({ endedAt }) => endedAt ?? now)) + marginMs),
});

/**
 * Lists the Region's own endpoints that were published during the window. A secondary has none in the window, so its
 * last published endpoint is used.
 */
const listPublishedHosts = (
  versions: readonly PublishedVersion[],
  { region, window }: { readonly region: string; readonly window: Window },
): readonly string[] => {
  const localHosts = versions.flatMap(({ at, value }, index) => {
    const parameter = PublishedEndpoint.safeParse(parseJson(value)).data;
    const isInWindow = at <= window.to && (versions[index + 1]?.at ?? window.to) >= window.from;
    return parameter?.primaryRegion === region ? { host: getTargetHost(parameter), isInWindow } : [];
  });
  const used = localHosts.filter(({ isInWindow }) => isInWindow);
  return (used.length > 0 ? used : localHosts.slice(-1)).map(({ host }) => host);
};
