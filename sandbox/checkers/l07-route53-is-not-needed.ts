import type { Checker, RunRecord } from './checker.ts';
import {
  asObject,
  formatRunTime,
  getDetailString,
  getDnsRecordNames,
  parseJsonOrUndefined,
} from './reading/entries.ts';
import { listDatastoreWrites } from './reading/publications.ts';
import { listPromotions, type Promotion, tookEffect } from './reading/roles.ts';
import { listTrueStatesDuring } from './reading/true-state.ts';

const findProblem = (record: RunRecord, { at, region, to, datastoreEntry, run }: Promotion): string | undefined => {
  const endEntry = run?.ended;
  if (!endEntry) return undefined;
  const trueStates = listTrueStatesDuring(record, { from: at, to: endEntry.at });
  if (
    trueStates.some(({ reachesRoute53 }) => reachesRoute53(region)) ||
    getDnsRecordNames(datastoreEntry) === undefined
  )
    return undefined;
  const { outcome, degraded } = asObject(parseJsonOrUndefined(getDetailString(endEntry, 'output')));
  if (endEntry.name !== 'SUCCEEDED')
    return /Dns|Record/.test(getDetailString(endEntry, 'error'))
      ? `its run failed as a result: ${getDetailString(endEntry, 'error')}`
      : undefined;
  const wasPublished = listDatastoreWrites(record).some(
    (endpointWrite) =>
      endpointWrite.owner.name === datastoreEntry.name &&
      endpointWrite.region === to &&
      endpointWrite.at >= at &&
      endpointWrite.at <= endEntry.at &&
      endpointWrite.record?.primaryRegion === to,
  );
  if (outcome !== 'held' && !wasPublished) return 'clients that read the parameter were not moved';
  const isDegraded = Array.isArray(degraded) && degraded.length > 0;
  return outcome !== 'held' && !isDegraded ? 'its run was not reported as degraded' : undefined;
};

export const l07: Checker = {
  id: 'L7',
  guarantee:
    'While the Route 53 control plane is down, clients that read the parameter still fail over. The run ends as `degraded`, and the DNS record is updated later.',
  check: (record) =>
    listPromotions(record).flatMap((promotion) => {
      if (promotion.initiator === 'people' || !tookEffect(record, promotion)) return [];
      const problem = findProblem(record, promotion);
      const { at, to, datastoreEntry, entry } = promotion;
      const message = `${datastoreEntry.name} was promoted in ${to} at ${formatRunTime(record, at)} without Route 53's control plane, and ${problem}`;
      return problem === undefined ? [] : [{ id: 'L7', at, message, entries: [entry] }];
    }),
};
