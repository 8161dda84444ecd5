import { describeDeployment } from '../../../functions/contract/deployment.ts';
import { type Line, table } from '../../output/text.ts';
import { getClusterId } from './cache-names.ts';
import type { DiscoveredDatastore } from './compose-config.ts';
import { getUniqueDatastoreName, hasDataTiering } from './compose-config.ts';
import type { ProtectedCache } from './read-protected.ts';
import type { CacheToBackUp } from './read-settings.ts';
import { type AccountCaches, describeIdConflict, hasIdConflict } from './select.ts';

/**
 * The monthly cost when idle, in US dollars, from `npm run bench -- cost`. A test checks these values against
 * docs/measurements.md.
 */
export const monthlyUsd = {
  /** With the `fast` profile. */
  datastore: { first: 11.9, further: 6.77, afterTenth: 6.83 },
  /** With a spare in both Regions. `first` applies without datastores. */
  cache: { first: 3.86, further: 1.48 },
  /** Daily backups for a week in two Regions, and for the further week in which S3 keeps a deleted one. */
  gigabyte: 1.24,
} as const;

interface Selection {
  readonly found: readonly DiscoveredDatastore[];
  readonly planned: readonly CacheToBackUp[];
}

/**
 * Builds a table of every cache in the account, showing how it is protected and at what cost, or why it is not. Pure.
 */
export const formatProtectionTable = (accountCaches: AccountCaches, selection: Selection): readonly Line[] => {
  const rows = [
    ...buildDatastoreRows(accountCaches, selection),
    ...buildCacheRows(accountCaches, selection),
    ...accountCaches.excluded.map(({ id, region, reason }) => [id, region, '', `nothing: ${reason}`]),
  ];
  if (rows.length === 0) return [];
  const protectedFirst = rows.toSorted((a, b) => Number(!a[2]) - Number(!b[2]));
  return [
    '',
    ...table(['CACHE', 'REGION', 'US$/MONTH', 'PROTECTED BY'], protectedFirst),
    ...formatCostLines(selection),
  ];
};

/** The monthly cost of an idle deployment with this many datastores and caches, in US dollars. Pure. */
export const estimateMonthlyUsd = (datastores: number, caches: number): number => {
  const { datastore, cache } = monthlyUsd;
  if (datastores === 0) return cache.first + (caches - 1) * cache.further;
  const upToTen = Math.min(datastores, 10);
  const furtherDatastores = (upToTen - 1) * datastore.further + (datastores - upToTen) * datastore.afterTenth;
  return datastore.first + furtherDatastores + caches * cache.further;
};

const buildDatastoreRows = ({ datastores, deployed }: AccountCaches, { found }: Selection): readonly string[][] =>
  datastores.map((datastore) => {
    const name = getUniqueDatastoreName(datastore, datastores);
    const regions = datastore.clusters.map(({ region }) => region);
    const [primary = '', ...secondaries] = regions;
    const owner = deployed.find((entry) => entry.name === name && regions.includes(entry.region));
    if (!found.includes(datastore)) return [datastore.id, primary, '', explainExclusion(owner, `specify ${name}`)];
    const protection = `failover to ${secondaries.join(' or ')}${hasDataTiering(datastore) ? '' : ' and daily backups'}, as ${name}`;
    return [datastore.id, primary, formatUsd(monthlyUsd.datastore.further), protection];
  });

const buildCacheRows = (
  { candidates, deployed }: AccountCaches,
  { found, planned }: Selection,
): readonly string[][] => {
  const selectedClusters = [...found.flatMap(({ clusters }) => clusters), ...planned.map(({ cluster }) => cluster)];
  return candidates.map((cache) => {
    const { name, cluster } = cache;
    const idCells = [getClusterId(cluster), cluster.region];
    const plan = planned.find((entry) => entry.name === name);
    const owner = deployed.find((entry) => entry.name === name && entry.region === cluster.region);
    const hint = hasIdConflict(cache, selectedClusters) ? describeIdConflict(cache) : `specify ${name}, or add --all`;
    if (!plan) return [...idCells, '', explainExclusion(owner, hint)];
    const protection = `daily backups in ${plan.recoveryRegion ?? 'a Region to fill in'}, as ${name}`;
    return [...idCells, formatUsd(monthlyUsd.cache.further), protection];
  });
};

const formatCostLines = ({ found, planned }: Selection): readonly Line[] => {
  const [datastores, caches] = [found.length, planned.length];
  if (datastores + caches === 0) return [];
  const { first: firstCost, further: additionalCost } = datastores > 0 ? monthlyUsd.datastore : monthlyUsd.cache;
  const storage = `a week of backups (US$ ${formatUsd(monthlyUsd.gigabyte)} per GB each month)`;
  return [
    '',
    `Total: about US$ ${formatUsd(estimateMonthlyUsd(datastores, caches))} per month at us-east-1 prices, including US$ ${formatUsd(firstCost - additionalCost)} for shared resources.`,
    `Not included: ${caches > 0 ? `${storage}, restored clusters` : `${storage}, restore tests, your caches and secrets`}. See docs/measurements.md#cost`,
  ];
};

const explainExclusion = (owner: ProtectedCache | undefined, hint: string): string =>
  owner ? `not by this file: ${describeDeployment(owner.deployment)} protects ${owner.name}` : `nothing yet: ${hint}`;

const formatUsd = (amount: number): string => amount.toFixed(2);
