import { serviceName } from '../../functions/contract/ecs-services.ts';
import { bounds } from './bounds.ts';
import type { Checker, RunRecord, Violation } from './checker.ts';
import { pagesBetween } from './reading/agreement.ts';
import { detailText, formatRunTime } from './reading/entries.ts';
import { extractParameterHost, listClusterHosts } from './reading/hosts.ts';
import {
  type HostChange,
  hostChanges,
  listedServices,
  listTaskVariableValues,
  type RegionalService,
} from './reading/restarts.ts';

/** Returns the host of one of the cache's other clusters, if a task still uses it at the end. */
const findStaleHost = (
  record: RunRecord,
  service: RegionalService,
  { cache, host }: HostChange,
): string | undefined => {
  const others = listClusterHosts(record, cache).flatMap(({ hosts }) => (hosts.includes(host) ? [] : hosts));
  return listTaskVariableValues(record, service)
    .map(extractParameterHost)
    .find((each) => others.includes(each));
};

const checkRollout = (record: RunRecord, service: RegionalService, change: HostChange): readonly Violation[] => {
  const { healedAt = Infinity, endedAt } = record.truth;
  const { region } = service;
  const by = Math.max(change.at, healedAt) + bounds.rollout;
  const old = by <= endedAt ? findStaleHost(record, service, change) : undefined;
  const isPaged = pagesBetween(record, { from: change.at, to: by, region }).some(
    (page) =>
      detailText(page, 'subject').includes('RestartStuck') &&
      detailText(page, 'message').includes(serviceName(service)),
  );
  if (old === undefined || isPaged) return [];
  const what = `${region} published ${change.host} at ${formatRunTime(record, change.at)}, but ${serviceName(service)} still uses ${old} and no page reports it`;
  return [{ id: 'L11', at: by, what }];
};

export const l11: Checker = {
  id: 'L11',
  promise: 'After a change of host, all tasks in each listed ECS service get the new host, or you are paged.',
  check: (record) =>
    listedServices(record).flatMap((service) => {
      const lastChangeByCache = new Map(hostChanges(record, service).map((change) => [change.cache, change]));
      return [...lastChangeByCache.values()].flatMap((change) => checkRollout(record, service, change));
    }),
};
