import { serviceName } from '../../functions/contract/ecs-services.ts';
import { bounds } from './bounds.ts';
import type { Checker, RunRecord, Violation } from './checker.ts';
import { pagesBetween } from './reading/agreement.ts';
import { clock, text } from './reading/entries.ts';
import { hostedFor, hostInValue } from './reading/hosts.ts';
import { type HostChange, hostChanges, type Listed, listedServices, valuesOfTasks } from './reading/restarts.ts';

/** Returns the host of one of the cache's other clusters, if a task still uses it at the end. */
const oldHostOf = (record: RunRecord, service: Listed, { cache, host }: HostChange): string | undefined => {
  const others = hostedFor(record, cache).flatMap(({ hosts }) => (hosts.includes(host) ? [] : hosts));
  return valuesOfTasks(record, service)
    .map(hostInValue)
    .find((each) => others.includes(each));
};

const leftBehind = (record: RunRecord, service: Listed, change: HostChange): readonly Violation[] => {
  const { healedAt = Infinity, endedAt } = record.truth;
  const { region } = service;
  const by = Math.max(change.at, healedAt) + bounds.rollout;
  const old = by <= endedAt ? oldHostOf(record, service, change) : undefined;
  const isPaged = pagesBetween(record, { from: change.at, to: by, region }).some(
    (page) => text(page, 'subject').includes('RestartStuck') && text(page, 'message').includes(serviceName(service)),
  );
  if (old === undefined || isPaged) return [];
  const what = `${region} published ${change.host} at ${clock(record, change.at)}, but ${serviceName(service)} still uses ${old} and no page reports it`;
  return [{ id: 'L11', at: by, what }];
};

export const l11: Checker = {
  id: 'L11',
  promise: 'After a change of host, all tasks in each listed ECS service get the new host, or you are paged.',
  check: (record) =>
    listedServices(record).flatMap((service) => {
      const lastOfEachCache = new Map(hostChanges(record, service).map((change) => [change.cache, change]));
      return [...lastOfEachCache.values()].flatMap((change) => leftBehind(record, service, change));
    }),
};
