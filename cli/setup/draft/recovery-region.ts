import { awsRegions, getRegionPartition } from '../../../functions/contract/aws-regions.ts';
import { askUntilValid } from '../../output/prompts.ts';
import { requireOneOf } from '../../output/require-one-of.ts';
import { terminal } from '../../output/terminal.ts';
import { UsageError } from '../../output/usage-error.ts';
import type { Candidate } from './cache-names.ts';
import type { CacheToBackUp } from './read-settings.ts';

/**
 * Parses a comma-separated list of Regions. Throws `UsageError` if one is not in the same partition as `region`. Pure.
 */
export const parseRegionList = (list: string, region: string): readonly string[] =>
  list.split(',').map((word) => {
    const [input, partition = ''] = [word.trim(), getRegionPartition(region)];
    const choices = awsRegions[partition] ?? [];
    if ((getRegionPartition(input) ?? partition) === partition)
      return requireOneOf('Region in this partition', input, choices);
    const remedy = partition === 'aws' ? 'choose a commercial Region' : `choose ${choices.join(' or ')}`;
    throw new UsageError(
      `${input} is not in the same partition as ${region}: ${remedy}. If your caches are in the other partition, use --region ${input}`,
    );
  });

/**
 * Assigns each cache the first specified Region that is not its home Region. If none is specified, prompts the user on
 * a terminal. gdf never picks a Region itself, because data residency rules may apply.
 */
export const assignRecoveryRegions = async (
  caches: readonly Candidate[],
  { specifiedRegions, canPrompt }: { readonly specifiedRegions: readonly string[]; readonly canPrompt: boolean },
): Promise<readonly CacheToBackUp[]> => {
  const [firstCache] = caches;
  // A Global Datastore's backups are stored in its own Regions.
  if (!firstCache) return [];
  const regions =
    specifiedRegions.length === 0 && canPrompt
      ? await promptForRegions(caches, firstCache.cluster.region)
      : specifiedRegions;
  const plannedCaches = caches.map((cache) => ({
    ...cache,
    recoveryRegion: regions.find((region) => region !== cache.cluster.region),
  }));
  if (regions.length > 0 && plannedCaches.every(({ recoveryRegion }) => recoveryRegion === undefined))
    throw new UsageError(
      `${formatCaches(caches)} would be lost together with any backups in ${regions[0]}: specify a different Region`,
    );
  return plannedCaches;
};

const promptForRegions = async (caches: readonly Candidate[], home: string): Promise<readonly string[]> => {
  terminal.printMessage(
    '',
    `Backups of ${formatCaches(caches)} need a second Region in which your application could run.`,
  );
  return askUntilValid(
    () => terminal.ask('Type the Region, or press Enter to skip: '),
    (input) => (input === '' ? [] : parseRegionList(input, home)),
  );
};

const formatCaches = (caches: readonly Candidate[]): string =>
  caches.map(({ name, cluster }) => `${name} (${cluster.region})`).join(', ');
