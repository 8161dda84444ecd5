import { formatStorePasswordAdvice } from '../../../functions/backups/checks/check-prerequisites.ts';
import { formatUntestedWarning } from '../../../functions/backups/checks/restore-test-status.ts';
import { lessThanHalfText } from '../../../functions/backups/restore/compare-clusters.ts';
import { formatNote } from '../../../functions/backups/restore/notes.ts';
import { print } from '../../../functions/contract/advice.ts';
import { unnamedDeployment } from '../../../functions/contract/deployment.ts';
import { describeIsolation } from '../../../functions/contract/isolation.ts';
import { nothingToDo } from '../../../functions/paging/lead/headline.ts';
import { formatIsolationWarning, getPathWarning } from '../../../functions/paging/lead/reachability.ts';
import { rejectsCredentials } from '../../../functions/shared/redis-errors.ts';
import { misdirectedIn } from '../../support/misdirected.ts';
import { anyOf } from './pages.ts';
import { type Reading, reading } from './reading.ts';

/** Readings for information that exists only as text: printed commands, and sentences that runs and Regions store. */

// Commands and ARNs are never reworded.

/** The commands and names that refer to the unnamed deployment. */
export const unnamedIn = reading('a command of the unnamed deployment', ({ text }) => misdirectedIn(text));

export const regionsOfRunsIn = reading('the Region of a run that gdf follows', ({ result, text }) =>
  result === undefined ? [] : [...text.matchAll(/:states:([\w-]+):/g)].map(([, region]) => region),
);

export const restoresIn = reading('a command that restores', ({ text, result = text }) =>
  (result.replaceAll(/ --deployment \S+/g, '').match(/gdf restore .*/g) ?? []).map(String),
);

export const movePreviewsIn = reading('a dry run of gdf move', ({ text }) =>
  (text.replaceAll(/ --deployment \S+/g, '').match(/gdf move [\w -]*--dry-run/g) ?? []).map(String),
);

export const scalingsIn = reading('a command that scales a service', ({ text }) =>
  [...text.matchAll(/update-service --region (\S+) .*--desired-count (\d+)/g)].map(([, region = '', count]) => ({
    region,
    count: Number(count),
  })),
);

export const keepsSnapshot = reading('a deletion that depends on an available snapshot', ({ text, result = text }) =>
  /available && aws .*--final-snapshot-(identifier|name)/.test(result),
);

export const cleanupsIn = reading('a command that cleans up', ({ text, result = text }) =>
  (result.replaceAll(/ --deployment \S+/g, '').match(/gdf cleanup.*/g) ?? []).map(String),
);

export const deletableIn = reading(
  'a cluster that gdf cleanup deletes or offers to delete',
  ({ text, result = text }) => {
    const rows: readonly Record<string, string>[] = /^\[\s+\{\s+"cache"/.test(result) ? JSON.parse(result) : [];
    const offeredReasons = ['NotRestored', 'NeverPublished', 'MoreKeys', 'NoMetrics'];
    return rows.filter(
      ({ id, outcome, reason = '' }) => id && (outcome === 'planned' || offeredReasons.includes(reason)),
    );
  },
);

export const deletionsIn = reading('a command that deletes a cluster', ({ text, result = text }) =>
  [...result.matchAll(/delete-(replication-group|cache-cluster|serverless-cache) .*/g)].map(([line]) => ({
    region: /--region (\S+)/.exec(line)?.[1],
    id: /--(?:replication-group-id|cache-cluster-id|serverless-cache-name) ([\w-]+)/.exec(line)?.[1] ?? '',
  })),
);

export const boundsIn = reading('the most keys that a restore brings back', ({ text, result = text }) =>
  [...result.matchAll(/restore recovers at most (\d+) (?:of \d+ )?key/g)].map(([, keys]) => Number(keys)),
);

export const asksForAccept = reading('gdf asks for --accept', ({ result }) => result?.includes('--accept'));

export const hasCreatedCluster = reading(
  'gdf has followed CheckCluster',
  ({ result, text }) => result !== undefined && text.includes('CheckCluster'),
);

// These strings are the product's own constants, so rewording them changes both sides.

export const showsNothingToDo = reading('gdf status has nothing to do', ({ result }) =>
  result?.split('\n')[1]?.includes(nothingToDo),
);

export const blamesCredentials = reading(
  'a refused login',
  ({ page, text }) => page && text.includes(rejectsCredentials),
);

export const isUnknownDueToCredentials = reading(
  '"not known" for a refused login',
  ({ page, text }) => page?.clients.state === 'unknown' && text.split('\n', 1).join().includes(rejectsCredentials),
);

export const saysUnproven = reading('gdf calls a cache unproven', ({ result }) =>
  result?.includes(formatUntestedWarning('')),
);

export const warnsOfFewKeys = reading('a warning of few keys', ({ text, result = text }) =>
  result.includes(lessThanHalfText),
);

export const staleSecretIn = reading('gdf names a stale secret', ({ result = '' }) =>
  result.match(/[a-z]{2}-[a-z]+-\d/g)?.find((region) => result.includes(formatStorePasswordAdvice(region))),
);

/** `gdf status` and the steps of a planned move do not print a page, so they have no statements. */
export const printsPathWarning = reading('gdf warns of a missing path', ({ result, text }) => {
  const regions = result === undefined ? [] : [...new Set(text.match(/[a-z]{2}-[a-z]+-\d/g))];
  const warnings = regions.flatMap((from) =>
    regions.flatMap((to) => getPathWarning({ network: {} }, { stage: 'past', from, to }) ?? []),
  );
  // The rest of this warning depends on the configuration.
  const isolations = regions.map(
    (to) => formatIsolationWarning({ network: {} }, { stage: 'offered', from: '', to }).split('. ', 1)[0] ?? '',
  );
  // `gdf move` gives the isolation as its reason for offering separate steps.
  const causes = regions.map((to) => `Cause: ${describeIsolation(to)}`);
  return [...warnings, ...isolations, ...causes].some((warning) => text.includes(print(unnamedDeployment, warning)));
});

// These readings parse English, so update them when the messages are reworded.

/** `gdf status` does not print the codes of its notes. */
export const showsStillWriting = reading('gdf says that something is still writing', ({ result }) =>
  /still writing| {2}stop writes/.test(result ?? ''),
);

export const warnsOfOldWrites = reading('gdf cleanup warns of the writes in an old cluster', ({ result }) =>
  result?.includes('writes that the active one lacks'),
);

/** Any sentence may advise a deletion, so statement codes cannot be relied on to mark them all. */
export const deletedByWordsIn = reading('a sentence that advises a deletion', ({ text, result = text }) =>
  [...result.matchAll(/(?<!not |Before you )[Dd]elete ([\w-]+)/g)].map(([, id = '']) => id),
);

/** A restore stores the counts of both clusters only in its notes. */
export const keyCountsIn = reading('gdf counts keys', ({ result, text }) =>
  result === undefined
    ? []
    : [...text.replace(formatNote({ code: 'StartsEmpty' }), '0 keys').matchAll(/(\d+) keys?/g)].map(([, count]) =>
        Number(count),
      ),
);

export const pagedKeysIn = reading('a page counts keys', ({ result, text }) =>
  result === undefined ? [...text.matchAll(/holds (\d+) keys?/g)].map(([, count]) => Number(count)) : [],
);

// The multi-cache tables exist only as text.

const hasCell = (words: string, part: 'result' | 'text' = 'result'): Reading<boolean> =>
  reading(`a row that says "${words}"`, (content) =>
    new RegExp(`^\\S.*  (${words})($|[,;]|  )`, 'm').test(content[part] ?? ''),
  );

export const hasGoodRow = anyOf([hasCell('accepted'), hasCell('passed|running since .*|restored at .*')]);
export const hasRestoreRow = hasCell('restore');
/** A blocker has stopped the run, for example because another restore had started first. */
export const hasBlockedRow = hasCell('stopped, nothing changed');
export const hasDownRow = hasCell('DOWN');
/** The dry run has passed, so gdf goes on to start a run. */
export const hasPlannedRow = hasCell('passed', 'text');

/** The `LOSES` column of `gdf move`: the writes after a new backup, or after an earlier one. */
export const plannedLossIn = reading('the writes that a move loses', ({ result = '' }) => {
  const since = /^\S.* {2}(?:any )?writes after (the backup)?/m.exec(result);
  return since ? (since[1] ? 'after a new backup' : 'after an earlier backup') : undefined;
});
