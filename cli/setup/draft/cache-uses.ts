import type { ContainerDefinition, Secret } from '@aws-sdk/client-ecs';
import { extractHosts, normalizeHost } from '../../../functions/shared/host.ts';
import { type CacheHost, getClusterPort } from '../account/cache-hosts.ts';

/**
 * Finds references to the caches in a task definition. Results never include a variable's value, which could be a
 * password.
 */

/** A cache host that is hard-coded in a container definition. */
export interface HardCodedHost {
  readonly host: CacheHost;
  readonly place: { readonly variable: string } | 'command' | 'entryPoint';
  /**
   * The parameter that can replace the whole value. Undefined if the value contains more than any one parameter
   * provides.
   */
  readonly replacement: CacheHost['member'] | 'url' | 'address' | undefined;
}

/** One of the failover's parameters, referenced in a container's `secrets`. */
export interface ParameterReference {
  readonly variable: string;
  /** The parameter name. `cache` and `member` are its last two segments. */
  readonly parameter: string;
  readonly cache: string;
  readonly member: string;
  /**
   * Whether the reference specifies a version, another Region or another account. Such a reference does not track this
   * Region's endpoint.
   */
  readonly isPinned: boolean;
}

export interface ContainerReferences {
  readonly container: string;
  readonly hardCoded: readonly HardCodedHost[];
  readonly reads: readonly ParameterReference[];
  /** The `valueFrom` of each secret whose variable or name suggests a cache's password. */
  readonly passwordSources?: readonly string[];
}

/** The hosts to search for, and the account and Region in which the task runs. */
export interface HostSearch {
  readonly hosts: ReadonlyMap<string, CacheHost>;
  readonly account: string;
  readonly region: string;
}

/** Pure. */
export const findCacheReferences = (definition: ContainerDefinition, search: HostSearch): ContainerReferences => {
  const { name: container = '', environment = [], secrets = [] } = definition;
  const { hosts } = search;
  const findHosts = (text: string) =>
    extractHosts(text, (name) => hosts.has(name)).flatMap((name) => {
      const host = hosts.get(name);
      return host ? [{ name, host }] : [];
    });
  const variableHosts = environment.flatMap(({ name: variable = '', value = '' }) =>
    findHosts(value).map((match) => ({
      host: match.host,
      place: { variable },
      replacement: findReplacement(value, match),
    })),
  );
  const commandHosts = (['entryPoint', 'command'] as const).flatMap((location) =>
    findHosts(definition[location]?.join(' ') ?? '').map(({ host }) => ({
      host,
      place: location,
      replacement: undefined,
    })),
  );
  const passwordSources = secrets.filter(mayHoldPassword).flatMap(({ valueFrom }) => valueFrom ?? []);
  return {
    container,
    ...(passwordSources.length > 0 && { passwordSources }),
    hardCoded: [...variableHosts, ...commandHosts],
    reads: secrets.flatMap(({ name = '', valueFrom = '' }) => parseParameterReference(name, valueFrom, search) ?? []),
  };
};

const mayHoldPassword = ({ name, valueFrom = '' }: Secret): boolean =>
  !failoverParameterPattern.test(valueFrom) &&
  [/redis|valkey|cache/i, /pass|auth|token|ur[il]/i].every((pattern) => pattern.test(`${name} ${valueFrom}`));

const findReplacement = (
  value: string,
  { name, host: { member, cluster } }: { readonly name: string; readonly host: CacheHost },
): HardCodedHost['replacement'] => {
  const text = normalizeHost(value).replace(`${name}.:`, `${name}:`);
  if (text === name) return member;
  // `url` and `address` point to the primary, so they would move read traffic there.
  if (member === 'reader') return undefined;
  const port = getClusterPort(cluster);
  if (text === `${name}:${port}`) return 'address';
  const url = `${cluster.group.TransitEncryptionEnabled ? 'rediss' : 'redis'}://${name}`;
  // Clients default to port 6379 and to database 0.
  const equivalents = [`${url}:${port}`, ...(port === 6379 ? [url] : [])];
  return equivalents.includes(text.replace(/\/0$/, '')) ? 'url' : undefined;
};

const failoverParameterPattern = /^(?:arn:[\w-]+:ssm:([\w-]+:\d+):parameter)?(\/failover\/([\w-]+)\/([a-z-]+))(:.+)?$/;

const parseParameterReference = (
  variable: string,
  valueFrom: string,
  { region, account }: HostSearch,
): ParameterReference | undefined => {
  const localOwner = `${region}:${account}`;
  const [, owner = localOwner, parameter, cache = '', member = '', version] =
    failoverParameterPattern.exec(valueFrom) ?? [];
  if (parameter === undefined) return undefined;
  return { variable, parameter, cache, member, isPinned: owner !== localOwner || version !== undefined };
};
