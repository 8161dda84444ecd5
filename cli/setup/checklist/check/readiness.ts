import { isFailedCheck } from '../../../../functions/backups/checks/findings.ts';
import type { Session } from '../../../aws/session.ts';
import { evaluateCacheReadiness } from '../../../inspect/cache/cache-readiness.ts';
import { type CacheState, listCacheReads } from '../../../inspect/cache/read-cache.ts';
import { isReady, listRegionReadiness } from '../../../inspect/datastore/datastore-readiness.ts';
import { readStatus } from '../../../inspect/datastore/read-status.ts';
import type { LastCheck } from '../../../inspect/readiness/rows.ts';
import { gdf } from '../../../output/programs.ts';
import { type CheckContext, type Finding, toReadFinding } from './finding.ts';

interface Verdict extends LastCheck<{ readonly reason: string }> {
  readonly isReady: boolean;
  /** The reason why the verdict cannot be trusted. */
  readonly caveat: string | undefined;
}

/** Summarises what `gdf ready` says about each datastore and cache. That command has the remedies. */
export const checkReadiness = async (session: Session, caches: readonly CacheState[]): Promise<readonly Finding[]> => {
  const statuses = await Promise.all(
    Object.entries(session.config.datastores).map(([name, datastore]) => readStatus(session, name, datastore)),
  );
  const datastoreFindings = statuses
    .flatMap((status) => listRegionReadiness(session, status))
    .flatMap((result) =>
      evaluateVerdict(session, {
        ...result,
        isReady: isReady(result, Date.now()),
        caveat: result.failure ?? result.unreadAlarms ?? result.clients,
      }),
    );
  return [...datastoreFindings, ...caches.flatMap((cache) => evaluateCache(session, cache))];
};

/** Explains each read of a cache that failed. Pure. */
export const listCacheReadFindings = (context: CheckContext, { regions }: CacheState): readonly Finding[] =>
  regions.flatMap((state) =>
    listCacheReads(state).flatMap((read) =>
      read && read.outcome !== 'answered' ? toReadFinding(context, { region: state.region, ...read }) : [],
    ),
  );

const evaluateCache = (context: CheckContext, cache: CacheState): readonly Finding[] => {
  const unread = listCacheReadFindings(context, cache);
  if (unread.length > 0) return unread;
  return evaluateCacheReadiness(cache).flatMap((result) => {
    const isAlarmUnread = cache.regions.some(
      ({ region, watchAlarm }) => region === result.region && watchAlarm === 'unread',
    );
    const caveat = isAlarmUnread
      ? 'the call to cloudwatch:DescribeAlarms failed'
      : result.findings.find(isFailedCheck)?.detail;
    return evaluateVerdict(context, { ...result, caveat });
  });
};

const evaluateVerdict = ({ flags }: CheckContext, verdict: Verdict): readonly Finding[] => {
  const { datastore: subject, region, checkedAt, findings, caveat } = verdict;
  const blockers = [...new Set(findings.flatMap(({ reason, isBlocking }) => (isBlocking ? reason : [])))];
  if (blockers.length === 0 && (caveat || !checkedAt))
    return [
      {
        state: 'unknown',
        subject,
        detail: caveat ? `no result for ${region}: ${caveat}` : `${region} has not run its first check yet`,
      },
    ];
  if (verdict.isReady) return [];
  const detail = `not ready in ${region}${blockers.length > 0 ? ` (${blockers.join(', ')})` : ''}`;
  return [
    {
      state: 'missing',
      subject,
      detail,
      actions: [{ instruction: 'To see each cause and its remedy:', text: `${gdf} ready${flags}` }],
    },
  ];
};
