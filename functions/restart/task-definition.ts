import { addressMembers, hostMembers, names, type PlainMember } from '../contract/names.ts';
import type { Region } from '../contract/region.ts';
import type { PublishedHost } from '../contract/restarts.ts';
import type { ContainerView, FixedHost } from '../restart-ports.ts';
import { isHostOfCluster } from '../shared/host.ts';

/** Determines which host of a datastore or cache a task gets from its task definition. */

/** A datastore or cache, as one Region publishes it. */
export interface Publication {
  readonly cache: string;
  /** Undefined until `Restart` has observed a host. */
  readonly host: PublishedHost | undefined;
  /** The IDs of its clusters in all Regions. */
  readonly ids: readonly string[];
  readonly usesIamAuth: boolean;
}

export interface Definition {
  readonly containers: readonly ContainerView[];
  readonly account: string;
  readonly region: Region;
}

/**
 * Returns the given parameters that a container reads. A `valueFrom` with a version or a label never changes, so it
 * does not count.
 */
export const filterReadParameters = (
  { containers, region, account }: Definition,
  parameters: readonly string[],
): string[] => {
  const arn = new RegExp(`^arn:[\\w-]+:ssm:${region}:${account}:parameter`);
  const referencedNames = containers.flatMap(({ reads }) => reads.map((valueFrom) => valueFrom.replace(arn, '')));
  return parameters.filter((name) => referencedNames.includes(name));
};

/** The JSON parameter contains every value, so it always counts. */
export const readsOneOf = (definition: Definition, cache: string, members: readonly PlainMember[]): boolean =>
  filterReadParameters(definition, [names.endpointParameter(cache), ...toPlainParameterNames(cache, members)]).length >
  0;

export const toPlainParameterNames = (cache: string, members: readonly PlainMember[]): readonly string[] =>
  members.map((member) => names.plainParameter(cache, member));

/** The plain parameters that may contain a host. */
export const membersWithHost: readonly PlainMember[] = [...hostMembers, ...addressMembers];

/**
 * Returns the plain parameters that the publication includes. Any other plain parameter does not exist yet, is left
 * over from an old cluster, or belongs to the user.
 */
export const getPublishedMembers = ({ host }: Publication): readonly PlainMember[] =>
  membersWithHost.filter((member) => host?.members?.includes(member) ?? true);

/** Whether a new task reads its host from a parameter that is updated in a cutover. */
export const readsHost = (definition: Definition, publication: Publication): boolean =>
  readsOneOf(definition, publication.cache, getPublishedMembers(publication));

export interface ContainerHardCodedHost extends FixedHost {
  readonly container: string;
  /** This is the currently published host. */
  readonly isInUse: boolean;
}

/** Lists this cache's hosts that are hard-coded in the task definition. */
export const listHardCodedHosts = (
  { containers }: Definition,
  { host, ids }: Publication,
): readonly ContainerHardCodedHost[] =>
  containers.flatMap(({ name, fixedHosts }) =>
    fixedHosts
      .filter((entry) => ids.some((id) => isHostOfCluster(id, entry.host)))
      // Two Regions may use the same ID, so only the full host name identifies the cluster.
      .map((entry) => ({ ...entry, container: name, isInUse: host?.address.startsWith(`${entry.host}:`) === true })),
  );

/** Whether a new task gets the currently published host. A hard-coded host works until the next cutover. */
export const receivesCurrentHost = (definition: Definition, publication: Publication): boolean =>
  readsHost(definition, publication) || listHardCodedHosts(definition, publication).some(({ isInUse }) => isInUse);

/** For example, `QUEUE_URL of its container worker`. */
export const describeHardCodedHostLocation = ({
  variable = 'the command',
  container,
}: ContainerHardCodedHost): string => `${variable} of its container ${container}`;
