import { withFullStop } from '../../../../functions/shared/sentence.ts';
import { formatDateTime } from '../../../../functions/shared/time.ts';
import { formatNumber } from '../../../../report/format.ts';
import { gdf } from '../../../output/programs.ts';
import { danger, indented, type Line } from '../../../output/text.ts';
import type { LoadResult } from '../add-keys.ts';
import { countKeys } from '../key-groups.ts';
import type { Source } from '../request.ts';
import { formatRefusalTable } from './group-tables.ts';
import { describeContents, formatKeys, mayOverlap, type PlannedLoad } from './planned-load.ts';

/** Unless a loss was recorded, a backup of the partly loaded cache can become the default before the repeat. */
export const formatRepeatHint = ({ backup }: Source): string =>
  `The same command${backup ? `, with --backup ${backup.name},` : ''} adds the keys that are still missing.`;

export const formatResultLines = (load: PlannedLoad, result: LoadResult): readonly Line[] => {
  const { added, existing, expired, refused, problem } = result;
  const planned = load.plan.missing;
  if (problem)
    return [
      danger(
        `The load is incomplete${added < planned ? `: the server confirmed ${formatNumber(added)} of ${formatKeys(planned)}` : ''}.`,
      ),
      `Cause: ${withFullStop(problem.message)}`,
      formatRepeatHint(load.source),
      ...formatRefusals(load, result),
    ];
  const contents = added > 0 && describeContents(load);
  const existed = `${mayOverlap(load) ? 'another file had added, or that ' : ''}appeared in the meantime`;
  const details = [
    ...(existing > 0 ? [`Skipped ${formatKeys(existing)} that ${existed}.`] : []),
    ...(expired > 0 ? [`Skipped ${formatKeys(expired)} that expired in the meantime.`] : []),
    ...(contents ? [`The cache now ${contents}.`] : []),
  ];
  if (refused.length > 0)
    return [
      danger(
        `The load is incomplete: it added ${formatKeys(added)}, but could not add ${formatNumber(countKeys(refused))}.`,
      ),
      ...details,
      ...formatRefusals(load, result),
      // No repeat can add what the plan has refused.
      ...(refused.length > load.plan.refused.length ? ['', `Remove the cause. ${formatRepeatHint(load.source)}`] : []),
      ...formatStatusHint(load),
    ];
  return [
    { text: planned === 0 ? 'There are no keys to add.' : `Added ${formatKeys(added)}.`, style: 'good' },
    ...details,
    ...formatNextStep(load, result),
    ...formatComparisonHint(load),
  ];
};

const formatComparisonHint = ({ plan: { existing }, source: { backup } }: PlannedLoad): readonly Line[] =>
  existing === 0
    ? []
    : [
        '',
        `gdf has not compared the ${formatKeys(existing)} that the cache already had. To see which differ, add --overwrite --dry-run${backup ? ` --backup ${backup.name}` : ''}`,
      ];

const formatRefusals = (load: PlannedLoad, { refused }: LoadResult): readonly Line[] => {
  const isUnnamed = !load.selection.showsNames && refused.some(({ prefix }) => prefix === '');
  return [...formatRefusalTable(load, refused), ...(isUnnamed ? ["To see a name, add --match '*'"] : [])];
};

const formatStatusHint = ({ destination }: Pick<PlannedLoad, 'destination'>): readonly Line[] =>
  destination?.cache
    ? [
        '',
        'To see whether anything remains to be done:',
        indented(`${gdf} status ${destination.name}${destination.cache.flags}`),
      ]
    : [];

/** Accepting the cache lets retention delete the backup, so it is offered only after all of the backup was considered. */
const formatNextStep = (
  { source: { backup }, destination, plan }: PlannedLoad,
  result: LoadResult,
): readonly Line[] => {
  if (!destination?.cache) return [];
  const { flags, isVerified } = destination.cache;
  if (!backup || plan.filtered > 0) return formatStatusHint({ destination });
  const existing = plan.existing + result.existing;
  if (existing + result.added === 0)
    return ['', 'To look for another backup:', indented(`${gdf} backups ${destination.name}${flags}`)];
  const notLoaded = [
    ...(plan.queues.length > 0 ? ['the keys that were left out'] : []),
    ...(existing > 0
      ? [
          `${backup.isOfOldCluster ? "the old cluster's values, which may be newer," : 'any older values'} of the ${formatKeys(existing)} that already existed`,
        ]
      : []),
  ];
  const retention = `${backup.name} still has ${notLoaded.join(', and ')}. With your file's settings, retention can delete it after ${formatDateTime(backup.keptUntil)}, once newer backups replace it.`;
  return [
    '',
    ...(notLoaded.length > 0 ? [retention] : []),
    ...(isVerified ? [] : ['Check that your application sees the keys, because the tunnel could lead elsewhere.']),
    // An old cluster's keys say nothing about a loss in the active one, so they are no reason to accept it.
    backup.isOfOldCluster ? 'To back up the cache with these keys:' : 'If the data is right, take a good backup of it:',
    indented(`${gdf} backup ${destination.name}${backup.isOfOldCluster ? '' : ' --accept'}${flags}`),
  ];
};
