import { formatServiceName } from '../../functions/contract/ecs-services.ts';
import { bounds } from './bounds.ts';
import type { Checker, RunRecord, Violation } from './checker.ts';
import { listPagesBetween } from './reading/consistency.ts';
import { formatRunTime, getDetailString } from './reading/entries.ts';
import { extractParameterHost, listClusterHosts } from './reading/hosts.ts';
import {
  type HostChange,
  listHostChanges,
  listRegionalServices,
  listTaskVariableValues,
  type RegionalService,
} from './reading/restarts.ts';

/** Returns the host of one of the cache's other clusters, if a task still uses it at the end. */
const findStaleHost = (
  record: RunRecord,
  service: RegionalService,
  { cache, host }: HostChange,
): string | undefined => {
  const otherHosts = listClusterHosts(record, cache).flatMap(({ hosts }) => (hosts.includes(host) ? [] : hosts));
  return listTaskVariableValues(record, service)
    .map(extractParameterHost)
    .find((taskHost) => otherHosts.includes(taskHost));
};

const checkRollout = (record: RunRecord, service: RegionalService, change: HostChange): readonly Violation[] => {
  const { healedAt = Infinity, endedAt } = record.groundTruth;
  const { region } = service;
  const deadline = Math.max(change.at, healedAt) + bounds.rollout;
  const staleHost = deadline <= endedAt ? findStaleHost(record, service, change) : undefined;
  const isPaged = listPagesBetween(record, { from: change.at, to: deadline, region }).some(
    (page) =>
      getDetailString(page, 'subject').includes('RestartStuck') &&
      getDetailString(page, 'message').includes(formatServiceName(service)),
  );
  if (staleHost === undefined || isPaged) return [];
  const message = `${region} published ${change.host} at ${formatRunTime(record, change.at)}, but ${formatServiceName(service)} still uses ${staleHost} and no page reports it`;
  return [{ id: 'L11', at: deadline, message }];
};

export const l11: Checker = {
  id: 'L11',
  guarantee: 'After a change of host, all tasks in each listed ECS service get the new host, or you are paged.',
  check: (record) =>
    listRegionalServices(record).flatMap((service) => {
      const lastChangeByCache = new Map(listHostChanges(record, service).map((change) => [change.cache, change]));
      return [...lastChangeByCache.values()].flatMap((change) => checkRollout(record, service, change));
    }),
};
