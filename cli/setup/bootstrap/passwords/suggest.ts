import { getRegionPartition } from '../../../../functions/contract/aws-regions.ts';
import type { NamedCache } from '../../account/cache-hosts.ts';
import type { ContainerReferences } from '../../draft/cache-uses.ts';
import type { Draft } from '../../draft/draft-config.ts';
import { type PasswordSource, parseSource } from './source.ts';

const maxSuggestions = 3;

/**
 * Lists the secrets in ECS task definitions that may hold a cache's password. Those that bear the cache's name, or whose
 * container uses the cache, come first. `taken` lists the sources of other caches. Pure.
 */
export const suggestSources = (
  { name, clusters }: NamedCache,
  { services, account, taken }: Pick<Draft, 'services' | 'account'> & { readonly taken: readonly string[] },
): readonly PasswordSource[] => {
  const references = services
    .filter(({ region }) => clusters.some((cluster) => cluster.region === region))
    .flatMap(({ region, containers }) =>
      containers.flatMap((container) =>
        (container.passwordSources ?? []).map((valueFrom) => ({
          reference: toArn(valueFrom, { region, account }),
          score: Number(valueFrom.toLowerCase().includes(name)) + Number(usesCache(container, name)),
        })),
      ),
    )
    .toSorted((a, b) => b.score - a.score)
    .flatMap(({ reference }) => (taken.includes(reference) ? [] : reference));
  return [...new Set(references)].flatMap((reference) => parseSource(reference) ?? []).slice(0, maxSuggestions);
};

const usesCache = ({ hardCoded, reads }: ContainerReferences, name: string): boolean =>
  [...hardCoded.map(({ host }) => host), ...reads].some(({ cache }) => cache === name);

/** ECS accepts the bare name of a parameter in its own Region. */
const toArn = (
  valueFrom: string,
  { region, account }: { readonly region: string; readonly account: string },
): string =>
  valueFrom.startsWith('arn:')
    ? valueFrom
    : `arn:${getRegionPartition(region)}:ssm:${region}:${account}:parameter/${valueFrom.replace(/^\//, '')}`;
