import { formatServiceName } from '../../functions/contract/ecs-services.ts';
import { hourMs, minuteMs } from '../../functions/shared/time.ts';
import type { Figure, ServiceDowntime } from '../contract.ts';
import { formatElapsed, toIsoString } from '../format.ts';
import type { Source } from '../source.ts';
import { listServiceRestarts, type ServiceRestarts } from './services.ts';

/**
 * Returns the period in which the ECS services in the run's Region may have been unable to write, if any are listed
 * there. It ends when their last old task has stopped, which is later than their first write.
 */
export const findServiceDowntime = (source: Source, from: number | undefined): readonly ServiceDowntime[] => {
  const { region } = source.run;
  // A drill's clients measure their own downtime.
  if (source.observed || !source.services?.some((each) => each.region === region)) return [];
  const services = listServiceRestarts(source).filter((each) => each.region === region);
  const ends = services.flatMap(({ restarts }) => restarts.map(({ at }) => Date.parse(at)));
  const [reason] = services.flatMap((service) => explainUnknownEnd(service) ?? []);
  if (reason !== undefined || ends.length === 0) return [{ region, reason: reason ?? 'no restart was recorded' }];
  if (from === undefined) return [{ region, reason: 'its start was not recorded' }];
  return [{ region, from: toIsoString(from), until: toIsoString(Math.max(...ends)) }];
};

const explainUnknownEnd = (service: ServiceRestarts): string | undefined => {
  const name = formatServiceName(service);
  if (service.state === 'restarting' || service.state === 'stuck') return `the restart of ${name} has not ended`;
  if (service.state !== 'follows') return `the end of the restart of ${name} was not recorded`;
  return service.restarts.some(({ wasIdle }) => wasIdle) ? `${name} had no tasks` : undefined;
};

/** Describes each of these periods in one sentence. */
export const describeServiceDowntimes = (downtimes: readonly ServiceDowntime[]): readonly string[] =>
  downtimes.map((downtime) =>
    'reason' in downtime
      ? `The write downtime of the ECS services in ${downtime.region} is unknown, because ${downtime.reason}.`
      : `The write downtime of the ECS services in ${downtime.region} was ${formatBound(getLengthMs(downtime))}, from the earliest time that writes can have stopped until their last old task had stopped.`,
  );

/** Builds the figure for the longest of these periods. It is not known if any of them is unknown. */
export const buildServiceDowntimeFigure = (downtimes: readonly ServiceDowntime[]): readonly Figure[] => {
  if (downtimes.length === 0) return [];
  const name = 'Time without writes (ECS services)';
  const lengths = downtimes.flatMap((downtime) => ('reason' in downtime ? [] : getLengthMs(downtime)));
  if (lengths.length < downtimes.length) return [{ name, value: 'not known' }];
  const place = lengths.length > 1 ? 'the longest wait' : `in ${downtimes[0]?.region}`;
  return [{ name, value: formatBound(Math.max(...lengths)), note: `${place}, including the cache's downtime` }];
};

const getLengthMs = ({ from, until }: { from: string; until: string }): number => Date.parse(until) - Date.parse(from);

/** Rounds up to the smallest unit that `formatElapsed` shows. */
const formatBound = (ms: number): string => {
  const unitMs = ms < hourMs ? 1000 : minuteMs;
  return `at most ${formatElapsed(Math.ceil(ms / unitMs) * unitMs)}`;
};
