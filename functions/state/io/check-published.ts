import type { Datastore } from '../../contract/config.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { Region } from '../../contract/region.ts';
import type { Ports } from '../../ports.ts';
import { attemptOrUnknown, valueOrUndefined } from '../../shared/call-result.ts';
import type { CallResult, MemberView } from '../../views.ts';
import { selectEndpoints } from '../compatible-mode.ts';
import type { CheckedParameter } from '../targets.ts';
import { getWriteAddress, hasWriteAddress, verifyParameter } from '../targets.ts';

interface ParameterToCheck {
  readonly name: string;
  readonly datastore: Pick<Datastore, 'replicationGroups'>;
  readonly parameter: PublishedEndpoint;
  /** The cluster that the parameter points to, if the caller is reading it anyway. */
  readonly member?: Promise<CallResult<MemberView>> | undefined;
  /** Stores what ElastiCache reports, in case its Region becomes unreachable. */
  readonly storesHosts?: boolean;
}

/**
 * Checks that a parameter contains the address that ElastiCache reported for its cluster. Users can write the
 * parameter, and its host would receive the cache's password (N28). ElastiCache is only queried if the journal has a
 * different address or none. Never throws.
 */
export const verifyPublishedParameter = async (
  ports: Pick<Ports, 'journal' | 'topology'>,
  { name, datastore, parameter, member, storesHosts }: ParameterToCheck,
): Promise<CheckedParameter> => {
  const region = parameter.primaryRegion;
  const id = datastore.replicationGroups[region];
  // A Region name from a parameter becomes part of the host name that the SDK sends a signed request to.
  if (id === undefined)
    return { ...parameter, doubt: `the parameter points to ${region}, which has no cluster for ${name}` };
  const storedAddress = await attemptOrUnknown(() => ports.journal.readAddress(name, region));
  if (valueOrUndefined(storedAddress) === getWriteAddress(parameter)) return { ...parameter, doubt: undefined };
  const result = await (member ?? ports.topology.readMember(region, id));
  if (storesHosts)
    await storeAddress(ports, { name, region, member: valueOrUndefined(result), parameter, stored: storedAddress });
  return verifyParameter(parameter, result);
};

interface ReportedMember {
  readonly name: string;
  readonly region: Region;
  readonly member: MemberView | undefined;
  /** Selects one of the two addresses that a cluster has in compatible mode. Without it, either may stay stored. */
  readonly parameter?: PublishedEndpoint;
}

/** Stores a cluster's address if it is new. After a failure, the next check retries. */
export const recordAddress = async (ports: Pick<Ports, 'journal'>, reportedMember: ReportedMember): Promise<void> => {
  const storedAddress = await attemptOrUnknown(() =>
    ports.journal.readAddress(reportedMember.name, reportedMember.region),
  );
  await storeAddress(ports, { ...reportedMember, stored: storedAddress });
};

const storeAddress = async (
  { journal }: Pick<Ports, 'journal'>,
  {
    name,
    region,
    member,
    parameter,
    stored: storedAddress,
  }: ReportedMember & { readonly stored: CallResult<string | undefined> },
): Promise<void> => {
  if (!member || (!parameter && hasWriteAddress(member, valueOrUndefined(storedAddress)))) return;
  const address = getWriteAddress({ ...selectEndpoints(member, parameter), port: member.port });
  if (address === undefined || storedAddress.outcome !== 'answered' || storedAddress.value === address) return;
  await attemptOrUnknown(() => journal.writeAddress(name, region, address));
};
