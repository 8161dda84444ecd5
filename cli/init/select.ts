import { deploymentText } from '../../functions/contract/deployment.ts';
import { known } from '../nearest.ts';
import { gdf } from '../programs.ts';
import { UsageError } from '../usage-error.ts';
import { type Candidate, idOf } from './cache-names.ts';
import { type Found, regionsOf, uniqueName } from './compose-config.ts';
import type { Cluster } from './inventory.ts';
import type { LeftOut } from './left-out.ts';
import type { Protected } from './read-protected.ts';

/** All caches in the account, grouped by how they can be protected. */
export interface Choices {
  readonly all: readonly Found[];
  readonly candidates: readonly Candidate[];
  readonly leftOut: readonly LeftOut[];
  /** Whether the account has a Global Datastore, including one that could not be read. */
  readonly hasDatastore: boolean;
  readonly deployed: readonly Protected[];
  /** The Regions that were searched to build `deployed`. */
  readonly withCaches: readonly string[];
}

interface Asked {
  /** The names and IDs that the user specified. */
  readonly typed: readonly string[];
  readonly wantsAll: boolean;
  readonly deployment: string | undefined;
}

/**
 * Selects the caches to include in the configuration. If the account has a Global Datastore, other caches are included
 * only on request, so that a script that runs `gdf init` does not get unexpected costs and placeholders. Throws
 * `UsageError` if a specified cache cannot be included, or if all caches belong to other deployments. Pure.
 */
export const select = (
  { all, candidates, leftOut, hasDatastore, deployed }: Choices,
  { typed, wantsAll, deployment }: Asked,
): { readonly found: readonly Found[]; readonly caches: readonly Candidate[] } => {
  const foreign = deployed.filter((each) => each.deployment !== deployment);
  const isDatastore = (word: string): boolean => all.some((one) => [one.id, uniqueName(one, all)].includes(word));
  const asked = typed
    .filter((word) => !isDatastore(word))
    .flatMap((word) => cachesCalled(word, { all, candidates, leftOut }));
  const wanted = candidates.filter((each) => (typed.length > 0 ? asked.includes(each) : wantsAll || !hasDatastore));
  const ownerOf = ({ name, cluster }: Candidate) =>
    foreign.find((each) => each.name === name && each.region === cluster.region);
  const caches = wanted.filter((each) => !ownerOf(each));
  const owners = wanted.flatMap((each) => ownerOf(each) ?? []);
  if (owners.length > 0 && (typed.length > 0 || caches.length + all.length === 0)) throw takenBy(owners, 'cache');

  const regions = regionsOf(all);
  const selection = {
    typed: typed.filter(isDatastore),
    foreign: foreign.filter(({ region }) => regions.includes(region)),
  };
  const isFree = (one: Found): boolean => !selection.foreign.some(({ name }) => name === uniqueName(one, all));
  const takesDatastores =
    typed.length > 0 ? selection.typed.length > 0 : all.some((one) => isFree(one) || caches.length === 0);
  const found = takesDatastores ? selectAmong(all, selection) : [];
  const taken = [...found.flatMap(({ clusters }) => clusters), ...caches.map(({ cluster }) => cluster)];
  const refused = caches.find((each) => hasNamesake(each, taken) && typed.includes(each.name));
  if (refused) throw new UsageError(`${refused.name}: ${onNamesake(refused)}`);
  return { found, caches: caches.filter((each) => !hasNamesake(each, taken)) };
};

/**
 * ElastiCache allows a serverless cache to have the same ID as a node-based cluster, but one configuration cannot
 * contain both.
 */
export const hasNamesake = ({ cluster }: Candidate, taken: readonly Cluster[]): boolean =>
  cluster.kind === 'serverless' &&
  taken.some((each) => each.kind !== 'serverless' && each.region === cluster.region && idOf(each) === idOf(cluster));

export const onNamesake = ({ name }: Candidate): string =>
  `this serverless cache has the same ID as another cache, so it needs its own deployment: ${gdf} init ${name} --deployment NAME`;

/** A name matches one cache. An ID matches the clusters with that ID in every Region. */
const cachesCalled = (
  word: string,
  { all, candidates, leftOut }: Pick<Choices, 'all' | 'candidates' | 'leftOut'>,
): readonly Candidate[] => {
  const byId = candidates.filter(({ cluster }) => idOf(cluster) === word);
  if (byId.length > 0) return byId;
  const names = candidates.map(({ name }) => name);
  const unfit = names.includes(word) ? undefined : leftOut.find(({ id }) => id === word);
  if (unfit) throw new UsageError(`${word} in ${unfit.region} cannot be protected: ${unfit.why}`);
  const what = candidates.length === 0 ? 'datastore' : all.length === 0 ? 'cache' : 'datastore or cache';
  const ids = candidates.map(({ cluster }) => idOf(cluster));
  known(what, word, [...new Set([...all.map((one) => uniqueName(one, all)), ...names, ...ids])]);
  return candidates.filter(({ name }) => name === word);
};

interface Selection {
  /** The names that the user specified. If empty, all datastores are selected. */
  readonly typed: readonly string[];
  /** The caches that other deployments in the account protect. */
  readonly foreign: readonly Protected[];
}

/** Throws `UsageError` if a specified Global Datastore, or every Global Datastore, belongs to another deployment. */
const selectAmong = (all: readonly Found[], { typed, foreign }: Selection): readonly Found[] => {
  const nameOf = (one: Found): string => uniqueName(one, all);
  const wanted = all.filter((one) => typed.length === 0 || typed.includes(nameOf(one)) || typed.includes(one.id));
  const ownerOf = (one: Found): Protected | undefined => foreign.find(({ name }) => name === nameOf(one));
  const owners = wanted.flatMap((one) => ownerOf(one) ?? []);
  const found = wanted.filter((one) => !ownerOf(one));
  if (found.length > 0 && (typed.length === 0 || owners.length === 0)) return found;
  throw takenBy(owners, 'datastore');
};

const takenBy = (owners: readonly Protected[], kind: string): UsageError => {
  const owned = owners.map(({ name, deployment }) => `${name} belongs to ${deploymentText(deployment)}`);
  return new UsageError(
    `${owned.join(', and ')}. A ${kind} and its name can belong to only one deployment: see docs/deployments.md#move-a-datastore`,
  );
};
