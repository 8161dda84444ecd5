import { addressMembers, hostMembers, names, type PlainMember } from '../contract/names.ts';
import type { Region } from '../contract/region.ts';
import type { Host } from '../contract/restarts.ts';
import type { ContainerView, FixedHost } from '../restart-ports.ts';
import { isHostOfCluster } from '../shared/host.ts';

/** Which host of a datastore or cache a task gets from its task definition. */

/** A datastore or cache, as one Region publishes it. */
export interface Publication {
  readonly cache: string;
  /** Undefined until `Restart` has seen one. */
  readonly host: Host | undefined;
  /** The ids of its clusters in all Regions. */
  readonly ids: readonly string[];
  readonly hasIamLogin: boolean;
}

export interface Definition {
  readonly containers: readonly ContainerView[];
  readonly account: string;
  readonly region: Region;
}

/** Those of these parameters that a container reads. A `valueFrom` with a version or a label never changes, and does not count. */
export const readAmong = ({ containers, region, account }: Definition, parameters: readonly string[]): string[] => {
  const arn = new RegExp(`^arn:[\\w-]+:ssm:${region}:${account}:parameter`);
  const read = containers.flatMap(({ reads }) => reads.map((from) => from.replace(arn, '')));
  return parameters.filter((name) => read.includes(name));
};

/** The JSON parameter has everything. */
export const readsOneOf = (definition: Definition, cache: string, members: readonly PlainMember[]): boolean =>
  readAmong(definition, [names.endpointParameter(cache), ...parametersOf(cache, members)]).length > 0;

export const parametersOf = (cache: string, members: readonly PlainMember[]): readonly string[] =>
  members.map((member) => names.plainParameter(cache, member));

/** The plain parameters that may hold a host. */
export const membersWithHost: readonly PlainMember[] = [...hostMembers, ...addressMembers];

/** Those that the publication has. Any other one does not exist (yet), is left from an old cluster, or is not ours. */
export const publishedMembers = ({ host }: Publication): readonly PlainMember[] =>
  membersWithHost.filter((member) => host?.members?.includes(member) ?? true);

/** Whether a new task reads its host from a parameter that follows a move. */
export const readsHost = (definition: Definition, publication: Publication): boolean =>
  readsOneOf(definition, publication.cache, publishedMembers(publication));

export interface FixedInContainer extends FixedHost {
  readonly container: string;
  /** It is the host that is published. */
  readonly isInUse: boolean;
}

/** The hosts of this cache that are written into the task definition. */
export const fixedHostsOf = ({ containers }: Definition, { host, ids }: Publication): readonly FixedInContainer[] =>
  containers.flatMap(({ name, fixedHosts }) =>
    fixedHosts
      .filter((each) => ids.some((id) => isHostOfCluster(id, each.host)))
      // Two Regions may use the same id, so only the whole host shows which cluster it is.
      .map((each) => ({ ...each, container: name, isInUse: host?.address.startsWith(`${each.host}:`) === true })),
  );

/** Whether a new task gets the host that is published now. A fixed one will do until the next move. */
export const getsHost = (definition: Definition, publication: Publication): boolean =>
  readsHost(definition, publication) || fixedHostsOf(definition, publication).some(({ isInUse }) => isInUse);

/** `QUEUE_URL of its container worker` */
export const placeOfFixed = ({ variable = 'the command', container }: FixedInContainer): string =>
  `${variable} of its container ${container}`;
