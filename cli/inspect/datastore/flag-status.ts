import { flags } from '../../../functions/aws/flags.ts';
import type { Availability } from '../../../functions/contract/availability.ts';
import type { Datastore } from '../../../functions/contract/config.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { getTakeover } from '../../../functions/contract/takeover.ts';
import { attempt } from '../../../functions/shared/call-result.ts';
import type { CallResult } from '../../../functions/views.ts';
import type { Session } from '../../aws/session.ts';

/**
 * The takeover flag for `dns.takeover`. gdf reads it from S3, because a laptop usually cannot resolve a private hosted
 * zone.
 */
export interface FlagStatus {
  readonly name: string;
  readonly refuge: Region;
  readonly isRaised: CallResult<boolean>;
}

/** Returns undefined if `dns.takeover` is not configured. Read-only, and never rejects. */
export const readFlag = async (
  session: Session,
  name: string,
  datastore: Datastore,
): Promise<FlagStatus | undefined> => {
  const takeover = getTakeover(datastore);
  if (!takeover) return undefined;
  const read = attempt(async () => (await flags(session.world(takeover.region)).read(name)) !== undefined);
  return { name: takeover.name, refuge: takeover.region, isRaised: await session.withTimeout(takeover.region, read) };
};

/** Whether a group of clients can reach the primary. */
export interface ClientReachability extends Pick<Availability, 'state'> {
  readonly reason?: string;
}

/**
 * Evaluates the clients that use the takeover name, given the state of the DNS record. Undefined if they resolve
 * through a DNS record that is correct. If the takeover Region is unreachable, the Route 53 health checkers cannot see
 * its flag either. Pure.
 */
export const evaluateTakeoverClients = (
  flag: FlagStatus | undefined,
  { lead: primaryRegion, record }: { readonly lead: Region; readonly record: ClientReachability | undefined },
): ClientReachability | undefined => {
  if (!flag) return undefined;
  const { refuge: takeoverRegion, isRaised } = flag;
  if (isRaised.outcome === 'answered' && isRaised.value)
    return takeoverRegion === primaryRegion
      ? record && { state: 'served', reason: 'the takeover flag points them there' }
      : { state: 'unserved', reason: `the takeover flag points them to ${takeoverRegion}` };
  if (isRaised.outcome === 'answered' || (isRaised.outcome === 'dark' && takeoverRegion !== primaryRegion))
    return record && { state: record.state, reason: 'they resolve through that DNS record' };
  if (takeoverRegion === primaryRegion && !record) return undefined;
  return { state: 'unknown', reason: 'the takeover flag could not be read' };
};

/** Describes the takeover flag briefly. Pure. */
export const describeTakeoverFlag = ({ name, refuge: takeoverRegion, isRaised }: FlagStatus): string => {
  if (isRaised.outcome !== 'answered') return `not read in ${takeoverRegion}`;
  return isRaised.value
    ? `raised: ${name} points to ${takeoverRegion}`
    : `not raised: ${name} resolves through the DNS record`;
};
