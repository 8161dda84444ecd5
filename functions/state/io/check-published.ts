import type { Datastore } from '../../contract/config.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { Region } from '../../contract/region.ts';
import type { CallResult, MemberView, Ports } from '../../ports.ts';
import { attemptOrUnknown, valueIfAnswered } from '../../shared/call-result.ts';
import type { CheckedParameter } from '../targets.ts';
import { addressOf, checkedAgainst } from '../targets.ts';

interface Published {
  readonly name: string;
  readonly datastore: Pick<Datastore, 'replicationGroups'>;
  readonly parameter: PublishedEndpoint;
  /** The cluster that the parameter names, if the caller reads it anyway. */
  readonly member?: Promise<CallResult<MemberView>> | undefined;
  /** Store what ElastiCache reports, for the time when its Region is dark. */
  readonly remember?: boolean;
}

/**
 * Checks that a parameter names the address that ElastiCache reported for its cluster. People can write it, and
 * the host in it would get the cache's password (N28). ElastiCache is asked only if the journal knows another address,
 * or none. Never throws.
 */
export const checkPublished = async (
  ports: Pick<Ports, 'journal' | 'topology'>,
  { name, datastore, parameter, member, remember }: Published,
): Promise<CheckedParameter> => {
  const region = parameter.primaryRegion;
  const id = datastore.replicationGroups[region];
  // The name of a Region from a parameter becomes part of a host name, to which the SDK sends a signed request.
  if (id === undefined)
    return { ...parameter, doubt: `the parameter names ${region}, which has no cluster of ${name}` };
  const stored = await attemptOrUnknown(() => ports.journal.readAddress(name, region));
  if (valueIfAnswered(stored) === addressOf(parameter)) return { ...parameter, doubt: undefined };
  const result = await (member ?? ports.topology.readMember(region, id));
  if (remember) await storeAddress(ports, { name, region, member: valueIfAnswered(result), stored });
  return checkedAgainst(parameter, result);
};

interface Reported {
  readonly name: string;
  readonly region: Region;
  readonly member: MemberView | undefined;
}

/** Stores the address of a cluster, if it is new. A failure is left to the next check. */
export const rememberAddress = async (ports: Pick<Ports, 'journal'>, reported: Reported): Promise<void> => {
  const stored = await attemptOrUnknown(() => ports.journal.readAddress(reported.name, reported.region));
  await storeAddress(ports, { ...reported, stored });
};

const storeAddress = async (
  { journal }: Pick<Ports, 'journal'>,
  { name, region, member, stored }: Reported & { readonly stored: CallResult<string | undefined> },
): Promise<void> => {
  const address = member && addressOf(member);
  if (address === undefined || stored.outcome !== 'answered' || stored.value === address) return;
  await attemptOrUnknown(() => journal.writeAddress(name, region, address));
};
