import type { ContainerDefinition } from '@aws-sdk/client-ecs';
import { hostsIn, normalizeHost } from '../../functions/shared/host.ts';
import { type CacheHost, portOf } from './cache-hosts.ts';

/**
 * Finds references to the caches in a task definition. Results never include a variable's value, which could be a
 * password.
 */

/** A cache host that is hard-coded in a container definition. */
export interface FixedHost {
  readonly host: CacheHost;
  readonly place: { readonly variable: string } | 'command' | 'entryPoint';
  /**
   * The parameter that can replace the whole value. Undefined if the value contains more than any one parameter
   * provides.
   */
  readonly replacement: CacheHost['member'] | 'url' | 'address' | undefined;
}

/** One of the failover's parameters, referenced in a container's `secrets`. */
export interface ReadParameter {
  readonly variable: string;
  /** The parameter name. `cache` and `member` are its last two segments. */
  readonly parameter: string;
  readonly cache: string;
  readonly member: string;
  /**
   * Whether the reference specifies a version, another Region or another account, in which case it would not track this
   * Region's endpoint.
   */
  readonly isPinned: boolean;
}

export interface ContainerUses {
  readonly container: string;
  readonly fixed: readonly FixedHost[];
  readonly reads: readonly ReadParameter[];
}

/** The hosts to search for, and the account and Region in which the task runs. */
export interface Searching {
  readonly hosts: ReadonlyMap<string, CacheHost>;
  readonly account: string;
  readonly region: string;
}

/** Pure. */
export const usesIn = (definition: ContainerDefinition, searching: Searching): ContainerUses => {
  const { name: container = '', environment = [], secrets = [] } = definition;
  const { hosts } = searching;
  const found = (text: string) =>
    hostsIn(text, (name) => hosts.has(name)).flatMap((name) => {
      const host = hosts.get(name);
      return host ? [{ name, host }] : [];
    });
  const inVariables = environment.flatMap(({ name: variable = '', value = '' }) =>
    found(value).map((each) => ({ host: each.host, place: { variable }, replacement: replacementFor(value, each) })),
  );
  const inCommands = (['entryPoint', 'command'] as const).flatMap((place) =>
    found(definition[place]?.join(' ') ?? '').map(({ host }) => ({ host, place, replacement: undefined })),
  );
  return {
    container,
    fixed: [...inVariables, ...inCommands],
    reads: secrets.flatMap(({ name = '', valueFrom = '' }) => parameterIn(name, valueFrom, searching) ?? []),
  };
};

const replacementFor = (
  value: string,
  { name, host: { member, cluster } }: { readonly name: string; readonly host: CacheHost },
): FixedHost['replacement'] => {
  const text = normalizeHost(value).replace(`${name}.:`, `${name}:`);
  if (text === name) return member;
  // `url` and `address` point to the primary, so they would move read traffic there.
  if (member === 'reader') return undefined;
  const port = portOf(cluster);
  if (text === `${name}:${port}`) return 'address';
  const url = `${cluster.group.TransitEncryptionEnabled ? 'rediss' : 'redis'}://${name}`;
  // Clients default to port 6379 and to database 0.
  const equivalents = [`${url}:${port}`, ...(port === 6379 ? [url] : [])];
  return equivalents.includes(text.replace(/\/0$/, '')) ? 'url' : undefined;
};

const ourParameter = /^(?:arn:[\w-]+:ssm:([\w-]+:\d+):parameter)?(\/failover\/([\w-]+)\/([a-z-]+))(:.+)?$/;

const parameterIn = (variable: string, from: string, { region, account }: Searching): ReadParameter | undefined => {
  const here = `${region}:${account}`;
  const [, owner = here, parameter, cache = '', member = '', version] = ourParameter.exec(from) ?? [];
  if (parameter === undefined) return undefined;
  return { variable, parameter, cache, member, isPinned: owner !== here || version !== undefined };
};
