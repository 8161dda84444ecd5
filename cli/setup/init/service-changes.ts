import type { ConfigInput } from '../../../functions/contract/config.ts';
import { iamAuthMembers, names, type PlainMember } from '../../../functions/contract/names.ts';
import type { ContainerReferences, HardCodedHost } from '../draft/cache-uses.ts';
import { type CacheClient, readsHost, usesHost } from '../draft/choose-services.ts';

/** The changes that a container definition needs so that it picks up the new endpoint on restart. */
export interface ContainerChange {
  /** The variables to remove from `environment`. */
  readonly moved: readonly string[];
  /** The entries that `secrets` must contain. */
  readonly secrets: readonly { readonly name: string; readonly valueFrom: string }[];
  /** Instructions for values that a single parameter cannot replace. */
  readonly notes: readonly string[];
}

/** Lists the required changes for each container that needs any. Pure. */
export const listContainerChanges = (
  client: CacheClient,
  config: ConfigInput,
): readonly { readonly container: string; readonly change: ContainerChange }[] => {
  const { cache, region } = client;
  // If a service already reads a failover parameter, its use of the local member's reader endpoint is intentional and
  // keeps working after a failover.
  const isLocalReader = ({ host }: HardCodedHost): boolean =>
    Object.hasOwn(config.datastores, cache) && host.member === 'reader' && host.cluster.region === region;
  const isUnaffected = (hardCoded: HardCodedHost): boolean => readsHost(client) && isLocalReader(hardCoded);
  const authMembers = usesIamAuth(config, cache) ? listMissingAuthMembers(client) : [];
  return client.containers
    .map((item) => ({ ...item, hardCoded: item.hardCoded.filter((fixedHost) => !isUnaffected(fixedHost)) }))
    .filter(usesHost)
    .map((item) => ({ container: item.container, change: buildChange(item, { cache, login: authMembers }) }))
    .filter(({ change }) => change.secrets.length + change.notes.length > 0);
};

export const usesIamAuth = ({ datastores, backups }: ConfigInput, cache: string): boolean =>
  'iam' in Object({ ...datastores, ...backups }[cache]?.access.auth);

const listMissingAuthMembers = ({ containers }: CacheClient): readonly PlainMember[] => {
  const members = containers.flatMap(({ reads }) => reads.map(({ member }) => member));
  // The JSON parameter contains all values.
  return members.includes('endpoint') ? [] : iamAuthMembers.filter((member) => !members.includes(member));
};

const buildChange = (
  { hardCoded, reads }: ContainerReferences,
  { cache, login: authMembers }: { readonly cache: string; readonly login: readonly PlainMember[] },
): ContainerChange => {
  const toSecretEntry = (name: string, member: PlainMember) => ({
    name,
    valueFrom: names.plainParameter(cache, member),
  });
  const movedVariables = hardCoded.flatMap(({ place: location, replacement }) =>
    typeof location === 'object' && replacement ? [toSecretEntry(location.variable, replacement)] : [],
  );
  const pinnedReferences = reads.filter(({ isPinned }) => isPinned);
  // The cache name is used as a prefix so that the variables of two caches do not collide.
  const authEntries = authMembers.map((member) =>
    toSecretEntry(`${cache}_${member}`.toUpperCase().replaceAll('-', '_'), member),
  );
  return {
    moved: movedVariables.map(({ name }) => name).sort(),
    secrets: [
      ...[
        ...movedVariables,
        ...pinnedReferences.map(({ variable, parameter }) => ({ name: variable, valueFrom: parameter })),
      ].toSorted((a, b) => a.name.localeCompare(b.name, 'en')),
      ...authEntries,
    ],
    notes: [
      ...new Set(hardCoded.filter(({ replacement }) => !replacement).map((item) => describeManualChange(item, cache))),
      ...pinnedReferences.map(
        ({ variable }) =>
          `${variable} references a specific parameter version, or a parameter in another Region or account. Replace its entry.`,
      ),
      ...(authEntries.length > 0
        ? [
            `Sign each IAM token with ${authEntries.map(({ name }) => name).join(' and ')}: see docs/clients.md#authentication`,
          ]
        : []),
    ],
  };
};

const describeManualChange = ({ place: location, host: { member } }: HardCodedHost, cache: string): string => {
  const parts = `${names.plainParameter(cache, member)} and ${names.plainParameter(cache, 'port')}`;
  if (typeof location === 'string')
    return `The ${location} contains a cache host name. Add ${parts} to "secrets", and expand those variables in it through a shell.`;
  return member === 'reader'
    ? `${location.variable} contains more than the reader host name. Build it from ${parts} when the container starts: see docs/url.md`
    : `No parameter matches the format of ${location.variable}, which may contain a password or a database number. Build it from ${names.plainParameter(cache, 'url')} when the container starts: see docs/url.md`;
};
