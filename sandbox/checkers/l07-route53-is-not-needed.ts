import type { Checker, RunRecord } from './checker.ts';
import { asObject, detailText, formatRunTime, parseJsonOrUndefined, recordNames } from './reading/entries.ts';
import { listDatastoreWrites } from './reading/publications.ts';
import { listPromotions, type Promotion, tookEffect } from './reading/roles.ts';
import { trueStatesDuring } from './reading/true-state.ts';

const findProblem = (record: RunRecord, { at, region, to, named, run }: Promotion): string | undefined => {
  const ended = run?.ended;
  if (!ended) return undefined;
  const trueState = trueStatesDuring(record, { from: at, to: ended.at });
  if (trueState.some(({ reachesRoute53 }) => reachesRoute53(region)) || recordNames(named) === undefined)
    return undefined;
  const { outcome, degraded } = asObject(parseJsonOrUndefined(detailText(ended, 'output')));
  if (ended.name !== 'SUCCEEDED')
    return /Dns|Record/.test(detailText(ended, 'error'))
      ? `its run failed as a result: ${detailText(ended, 'error')}`
      : undefined;
  const published = listDatastoreWrites(record).some(
    (written) =>
      written.named.name === named.name &&
      written.region === to &&
      written.at >= at &&
      written.at <= ended.at &&
      written.record?.primaryRegion === to,
  );
  if (outcome !== 'held' && !published) return 'clients that read the parameter were not moved';
  const isDegraded = Array.isArray(degraded) && degraded.length > 0;
  return outcome !== 'held' && !isDegraded ? 'its run was not reported as degraded' : undefined;
};

export const l07: Checker = {
  id: 'L7',
  promise:
    'While the Route 53 control plane is down, clients that read the parameter still fail over. The run ends as `degraded`, and the DNS record is updated later.',
  check: (record) =>
    listPromotions(record).flatMap((promotion) => {
      if (promotion.by === 'people' || !tookEffect(record, promotion)) return [];
      const problem = findProblem(record, promotion);
      const { at, to, named, entry } = promotion;
      const what = `${named.name} was promoted in ${to} at ${formatRunTime(record, at)} without Route 53's control plane, and ${problem}`;
      return problem === undefined ? [] : [{ id: 'L7', at, what, entries: [entry] }];
    }),
};
