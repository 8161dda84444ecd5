import type { ConfigInput } from '../../functions/contract/config.ts';
import { loginMembers, names, type PlainMember } from '../../functions/contract/names.ts';
import type { ContainerUses, FixedHost } from './cache-uses.ts';
import { type CacheClient, readsHost, usesHost } from './choose-services.ts';

/** What must change in a container's definition, so that a restart brings it the new host. */
export interface Change {
  /** The variables to remove from `environment`. */
  readonly moved: readonly string[];
  /** The entries that `secrets` must have. */
  readonly secrets: readonly { readonly name: string; readonly valueFrom: string }[];
  /** What no single parameter can replace. */
  readonly notes: readonly string[];
}

/** The change of each container that needs one. Pure. */
export const changesOf = (
  client: CacheClient,
  config: ConfigInput,
): readonly { readonly container: string; readonly change: Change }[] => {
  const { cache, region } = client;
  // Beside our parameter, a member's own reader endpoint is there on purpose, and works after every failover.
  const isLocalReader = ({ host }: FixedHost): boolean =>
    Object.hasOwn(config.datastores, cache) && host.member === 'reader' && host.cluster.region === region;
  const stays = (fixed: FixedHost): boolean => readsHost(client) && isLocalReader(fixed);
  const login = hasIamLogin(config, cache) ? missingLogin(client) : [];
  return client.containers
    .map((each) => ({ ...each, fixed: each.fixed.filter((one) => !stays(one)) }))
    .filter(usesHost)
    .map((each) => ({ container: each.container, change: changeOf(each, { cache, login }) }))
    .filter(({ change }) => change.secrets.length + change.notes.length > 0);
};

export const hasIamLogin = ({ datastores, backups }: ConfigInput, cache: string): boolean =>
  'iam' in Object({ ...datastores, ...backups }[cache]?.access.auth);

const missingLogin = ({ containers }: CacheClient): readonly PlainMember[] => {
  const members = containers.flatMap(({ reads }) => reads.map(({ member }) => member));
  // The JSON parameter has everything.
  return members.includes('endpoint') ? [] : loginMembers.filter((member) => !members.includes(member));
};

const changeOf = (
  { fixed, reads }: ContainerUses,
  { cache, login }: { readonly cache: string; readonly login: readonly PlainMember[] },
): Change => {
  const entry = (name: string, member: PlainMember) => ({ name, valueFrom: names.plainParameter(cache, member) });
  const moved = fixed.flatMap(({ place, replacement }) =>
    typeof place === 'object' && replacement ? [entry(place.variable, replacement)] : [],
  );
  const pinned = reads.filter(({ isPinned }) => isPinned);
  // The name of the cache keeps the variables of two caches apart.
  const forLogin = login.map((member) => entry(`${cache}_${member}`.toUpperCase().replaceAll('-', '_'), member));
  return {
    moved: moved.map(({ name }) => name).sort(),
    secrets: [
      ...[...moved, ...pinned.map(({ variable, parameter }) => ({ name: variable, valueFrom: parameter }))].toSorted(
        (a, b) => a.name.localeCompare(b.name, 'en'),
      ),
      ...forLogin,
    ],
    notes: [
      ...new Set(fixed.filter(({ replacement }) => !replacement).map((each) => onComposed(each, cache))),
      ...pinned.map(
        ({ variable }) =>
          `${variable} names a version of the parameter, or the parameter of another Region or account: replace its entry.`,
      ),
      ...(forLogin.length > 0
        ? [`Sign each IAM token with ${forLogin.map(({ name }) => name).join(' and ')}: see docs/clients.md#the-login`]
        : []),
    ],
  };
};

const onComposed = ({ place, host: { member } }: FixedHost, cache: string): string => {
  const parts = `${names.plainParameter(cache, member)} and ${names.plainParameter(cache, 'port')}`;
  if (typeof place === 'string')
    return `The ${place} has a host of the cache. Add ${parts} to "secrets", and use those variables there, through a shell.`;
  return member === 'reader'
    ? `${place.variable} has more than the reader's host. Build it from ${parts} when the container starts: see docs/url.md`
    : `No parameter has the form of ${place.variable}, which may hold a password or a database number. Build it from ${names.plainParameter(cache, 'url')} when the container starts: see docs/url.md`;
};
