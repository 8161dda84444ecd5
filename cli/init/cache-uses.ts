import type { ContainerDefinition } from '@aws-sdk/client-ecs';
import { hostsIn, normalizeHost } from '../../functions/shared/host.ts';
import { type CacheHost, portOf } from './cache-hosts.ts';

/** How a task definition refers to the caches. No result holds a variable's value: that may be a password. */

/** A host of a cache that is written into a container's definition. */
export interface FixedHost {
  readonly host: CacheHost;
  readonly place: { readonly variable: string } | 'command' | 'entryPoint';
  /** The parameter that can replace the whole value. Undefined if the value holds more than any parameter. */
  readonly replacement: CacheHost['member'] | 'url' | 'address' | undefined;
}

/** One of our parameters in a container's `secrets`. */
export interface ReadParameter {
  readonly variable: string;
  /** Its name, and the last two parts of that. */
  readonly parameter: string;
  readonly cache: string;
  readonly member: string;
  /** Whether it names a version, another Region or another account, and so would not follow this Region's host. */
  readonly isPinned: boolean;
}

export interface ContainerUses {
  readonly container: string;
  readonly fixed: readonly FixedHost[];
  readonly reads: readonly ReadParameter[];
}

/** What is searched for, and where the task runs. */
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
  // `url` and `address` lead to the primary, and would move a reader's load there.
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
