import { parseJson } from '../functions/contract/parse-json.ts';
import { PublishedEndpoint } from '../functions/contract/published-endpoint.ts';
import { minuteMs } from '../functions/shared/time.ts';
import type { ReportedDatastore, Window } from './aws/connect.ts';
import { readAlarms, readMetrics } from './aws/read-cloudwatch.ts';
import { readPublished } from './aws/read-published.ts';
import { whyUnread } from './failure.ts';
import { findRun, othersOf } from './find-run.ts';
import { readHistory } from './read-history.ts';
import type { PublishedVersion, RunRecord, Source } from './source.ts';

/**
 * Reads all data for the report of a run, from every Region that answers. `run` is the name or ARN of an execution. By
 * default, it is the newest run that changed something, or else the newest. Changes nothing.
 */
export const readSource = async (
  subject: ReportedDatastore,
  { run, now }: { run?: string; now: number },
): Promise<Source> => {
  const { connect, datastore, regions } = subject;
  const history = await readHistory(subject);
  const unread = [...history.unread];
  const attempt = async <T>(what: string, nothing: T, read: () => Promise<T>): Promise<T> => {
    try {
      return await read();
    } catch (error) {
      unread.push(`${what}: ${whyUnread(error)}`);
      return nothing;
    }
  };

  const main = await findRun(subject, history.runs, run);
  const others = await attempt('the other runs', [], () => othersOf(subject, main, history.runs));
  const window = windowOf([main, ...others], now);
  const published: Record<string, readonly PublishedVersion[]> = {};
  const read = await Promise.all(
    regions.map(async (region) => {
      const place = { connect, datastore, region };
      const [versions, alarms] = await Promise.all([
        attempt(`the parameter of ${region}`, [], () => readPublished(place)),
        attempt(`the alarms of ${region}`, [], () => readAlarms(place, window)),
      ]);
      published[region] = versions;
      const host = hostOf(versions, region);
      return {
        alarms,
        metrics: host
          ? await attempt(`the metrics of ${region}`, [], () => readMetrics(place, { host, window, now }))
          : [],
      };
    }),
  );
  return {
    datastore,
    run: main,
    others,
    published,
    unread,
    readAt: now,
    alarms: read.flatMap(({ alarms }) => alarms),
    metrics: read.flatMap(({ metrics }) => metrics),
  };
};

/** How much time before and after the runs is shown, for comparison. */
const marginMs = 10 * minuteMs;

const windowOf = (runs: readonly RunRecord[], now: number): Window => ({
  from: Math.min(...runs.map(({ startedAt }) => startedAt)) - marginMs,
  to: Math.min(now, Math.max(...runs.map(({ endedAt }) => endedAt ?? now)) + marginMs),
});

/** The last published endpoint of the Region's own cluster. */
const hostOf = (versions: readonly PublishedVersion[], region: string): string | undefined => {
  const parameters = versions.map(({ value }) => PublishedEndpoint.safeParse(parseJson(value)).data);
  const own = parameters.findLast((parameter) => parameter?.primaryRegion === region);
  return own?.configuration ?? own?.primary;
};
