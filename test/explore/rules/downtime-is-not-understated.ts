import type { ServiceDowntime } from '../../../report/contract.ts';
import type { ServiceSnapshot } from '../services.ts';
import { type Finding, formatStoryTime, type Story } from '../story.ts';

type Bound = Extract<ServiceDowntime, { from: string }>;

/**
 * No report gives the listed services a shorter downtime than their tasks had. A report with the cache's downtime also
 * gives that of the services in the new primary's Region, or says that it is unknown. Pages give only the cache's.
 */
export const downtimeIsNotUnderstated = (story: Story): readonly Finding[] => {
  const whole = story.epilogue?.story ?? story;
  return (story.reports ?? []).flatMap(({ kind, region, waits, serviceWaits = [], runs }) => {
    const run = `the report of the ${kind} ${runs[0]?.execution.split(':').at(-1)}`;
    const bounds = serviceWaits.filter((wait) => 'from' in wait);
    const hasWaited = waits.some(({ until = '' }) => waitsAfter(whole, region, Date.parse(until)).length > 1);
    if (serviceWaits.length === 0 && hasWaited && kind !== 'game day')
      return { kind: "only the cache's is given", text: `${run} omits the services in ${region}` };
    return bounds.flatMap((bound) => {
      const at = Date.parse(bound.from);
      const [toldMs, trueMs] = [Date.parse(bound.until) - at, measureDowntime(whole, bound)];
      const text = `${run} gives at most ${toldMs / 1000} s from ${formatStoryTime(story, at)}, and the tasks in ${bound.region} could not write for ${trueMs / 1000} s`;
      return trueMs > toldMs ? { kind: 'it is too short', at, text } : [];
    });
  });
};

/**
 * The time for which no task could write: within the period, for want of a cache just before it, and for want of a
 * restart just after it. An earlier failed rollout and a later outage belong to other reports.
 */
const measureDowntime = (story: Story, { region, ...bound }: Bound): number => {
  const [from, until] = [Date.parse(bound.from), Date.parse(bound.until)];
  const all = listSnapshots(story, region);
  const earlier = all.filter(({ at }) => at < from);
  const counted = new Set(
    [
      ...earlier.slice(earlier.findLastIndex(({ service }) => service?.waitsFor !== 'cache') + 1),
      ...all.filter(({ at, service }) => at >= from && at <= until && service?.waitsFor),
      ...waitsAfter(story, region, until),
    ].map(({ at }) => at),
  );
  // Only the time between two such snapshots is certain.
  return all.reduce((sum, { at }, index) => {
    const before = all[index - 1]?.at ?? -1;
    return counted.has(at) && counted.has(before) ? sum + at - before : sum;
  }, 0);
};

/** The snapshots directly after a time in which the service was still waiting for the host that was published then. */
const waitsAfter = (story: Story, region: string, from: number): ReturnType<typeof listSnapshots> => {
  const all = listSnapshots(story, region);
  const later = all.filter(({ at }) => at > from);
  const host = later[0]?.service?.published;
  const end = later.findIndex(({ service }) => service?.waitsFor !== 'restart' || service.published !== host);
  return end === -1 ? later : later.slice(0, end);
};

const listSnapshots = (
  { looks }: Story,
  region: string,
): readonly { at: number; service: ServiceSnapshot | undefined }[] =>
  looks.map(({ at, services }) => ({ at, service: services?.find((each) => each.region === region) }));
