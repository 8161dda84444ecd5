import * as z from 'zod';
import { formatElapsed, formatNumber, pluralise } from '../../../report/format.ts';
import type { Entry } from '../../history.ts';
import { findHostChanges, findRestarts } from './history.ts';

/** An acknowledged write. Times are in milliseconds since the epoch. */
export interface ApplicationWrite {
  readonly key: string;
  readonly sentAt: number;
  readonly at: number;
}

export interface ObservedTask {
  readonly region: string;
  /** The published host that the task started with. */
  readonly host: string;
  /** `isStored` is true if the key exists in the final primary cluster. */
  readonly writes: readonly (ApplicationWrite & { readonly isStored: boolean })[];
}

/** The state of the unmodified application at the end of a drill. */
export interface ObservedApplication {
  readonly cache: string;
  /** The service name in each Region where the application must pick up the new endpoint. */
  readonly services: Readonly<Record<string, string>>;
  /** The host of the final primary cluster. */
  readonly host: string | undefined;
  /** The tasks in all Regions, oldest first. */
  readonly tasks: readonly ObservedTask[];
  /** One message for each task that exited unexpectedly. */
  readonly problems: readonly string[];
  readonly entries: readonly Entry[];
  /** After this time, writes to the original cluster can no longer reach the new cluster. */
  readonly leftAt: number | undefined;
  readonly stoppedAt: number;
}

/** The `application` member of drill-report.json, with one entry for each Region that has a task. */
export const ApplicationReport = z.array(
  z.strictObject({
    region: z.string(),
    restarts: z.number().int(),
    /** Time from the Region's first host change until ECS was called. Null if either did not happen. */
    calledAfterMs: z.number().nullable(),
    /**
     * Time from the last write before the cutover until the first write to the new host. Null if there was no such
     * write.
     */
    outageMs: z.number().nullable(),
    acknowledged: z.number().int(),
    /** The number of acknowledged writes that are missing from the final primary cluster. */
    lost: z.number().int(),
  }),
);
export type ApplicationReport = z.infer<typeof ApplicationReport>;

/** Summarises the application's results in each Region. Pure. */
export const summariseApplication = (observation: ObservedApplication): ApplicationReport =>
  [...Map.groupBy(observation.tasks, ({ region }) => region)].map(([region, tasks]) => {
    const { cache, entries, services, leftAt = 0 } = observation;
    const writes = tasks.flatMap((task) => task.writes);
    const restarts = findRestarts(entries, { region, service: services[region] ?? '' });
    const lastOldWrite = tasks[0]?.writes.findLast(({ at }) => at <= leftAt);
    return {
      region,
      restarts: restarts.length,
      calledAfterMs: getElapsedMs(findHostChanges(entries, { cache, region })[0], restarts[0]),
      outageMs: getElapsedMs(lastOldWrite, findFirstWriteToNewHost(tasks)),
      acknowledged: writes.length,
      lost: writes.filter(({ isStored }) => !isStored).length,
    };
  });

/** Formats the results for the terminal. Pure. */
export const formatApplicationResults = (report: ApplicationReport = []): readonly string[] =>
  report.flatMap(({ region, calledAfterMs, outageMs, acknowledged, lost }) => [
    `The unmodified application in ${region} lost ${formatNumber(lost)} of ${pluralise(acknowledged, 'acknowledged write')}.`,
    calledAfterMs === null
      ? '  It was not restarted.'
      : `  ECS was called ${formatElapsed(calledAfterMs)} after the endpoint was published. It ${outageMs === null ? 'never wrote to the new host' : `resumed writing after ${formatElapsed(outageMs)}`}.`,
  ]);

const findFirstWriteToNewHost = (tasks: readonly ObservedTask[]): ApplicationWrite | undefined =>
  tasks.find(({ host, writes }) => host !== tasks[0]?.host && writes.length > 0)?.writes[0];

type Timestamped = { readonly at: number } | undefined;

const getElapsedMs = (from: Timestamped, to: Timestamped): number | null => (from && to ? to.at - from.at : null);
