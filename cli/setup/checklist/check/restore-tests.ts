import { listRestoreTestFindings } from '../../../../functions/backups/checks/findings.ts';
import { getRecoveryRegion } from '../../../../functions/contract/backup-clusters.ts';
import { valueOrUndefined } from '../../../../functions/shared/call-result.ts';
import { type CacheState, findActiveRegionName } from '../../../inspect/cache/read-cache.ts';
import { gdf } from '../../../output/programs.ts';
import type { CheckContext, Finding } from './finding.ts';
import { listCacheReadFindings } from './readiness.ts';

/** Checks that each cache has a current, passing test outside its home Region. One command tests all that lack one. Pure. */
export const checkRestoreTests = (context: CheckContext, caches: readonly CacheState[]): readonly Finding[] => {
  const findings = caches.flatMap((cache) => evaluateCache(context, cache));
  const testable = findings.filter(({ state, actions }) => state === 'missing' && !actions);
  const selection = testable.length === caches.length ? '--all' : testable.map(({ subject }) => subject).join(' ');
  const action = {
    instruction: 'Test the restores. AWS charges for each test cluster:',
    text: `${gdf} restore ${selection} --test${context.flags}`,
  };
  return findings.map((finding) => (testable.includes(finding) ? { ...finding, actions: [action] } : finding));
};

const evaluateCache = (context: CheckContext, state: CacheState): readonly Finding[] => {
  const { name: subject, cache, regions, isUnproven } = state;
  const region = getRecoveryRegion(cache);
  const { journal, backup } = { ...regions.find((entry) => entry.region === region) };
  const records = valueOrUndefined(journal);
  const unread = listCacheReadFindings(context, state);
  if (!records || unread.length > 0) return unread;
  const [problem] = listRestoreTestFindings(records.tests, { ...state, region, settings: records.check?.settings });
  if (!problem && !isUnproven) return [];
  const detail = problem?.detail ?? 'no restore test has found any keys in the backup';
  const finding = { state: 'missing', subject, detail } as const;
  if (findActiveRegionName(regions) === region)
    return [
      { ...finding, actions: [{ instruction: `Test a cache whose clients use ${region} after you fail it back.` }] },
    ];
  if (!valueOrUndefined(backup))
    return [
      {
        ...finding,
        actions: [{ instruction: `A test needs a backup in ${region}. Check again when each cache has one.` }],
      },
    ];
  if (problem) return [finding];
  const text = [`backup ${subject}`, `restore ${subject} --test`]
    .map((command) => `${gdf} ${command}${context.flags}`)
    .join('\n');
  return [{ ...finding, actions: [{ instruction: 'While the cache has data, take a backup and test it:', text }] }];
};
