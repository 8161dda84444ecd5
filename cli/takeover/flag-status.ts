import { flags } from '../../functions/aws/flags.ts';
import type { Availability } from '../../functions/contract/availability.ts';
import type { Datastore } from '../../functions/contract/config.ts';
import type { Region } from '../../functions/contract/region.ts';
import { takeoverOf } from '../../functions/contract/takeover.ts';
import type { CallResult } from '../../functions/ports.ts';
import { attempt } from '../../functions/shared/call-result.ts';
import type { Session } from '../session.ts';

/** The flag of `dns.takeover`. gdf reads it in S3, because a laptop seldom resolves a private zone. */
export interface FlagReading {
  readonly name: string;
  readonly refuge: Region;
  readonly isRaised: CallResult<boolean>;
}

/** Undefined without `dns.takeover`. Changes nothing, and never rejects. */
export const readFlag = async (
  session: Session,
  name: string,
  datastore: Datastore,
): Promise<FlagReading | undefined> => {
  const takeover = takeoverOf(datastore);
  if (!takeover) return undefined;
  const read = attempt(async () => (await flags(session.world(takeover.region)).read(name)) !== undefined);
  return { name: takeover.name, refuge: takeover.region, isRaised: await session.inTime(takeover.region, read) };
};

/** Whether a group of clients reaches the primary. */
export interface Reach extends Pick<Availability, 'state'> {
  readonly why?: string;
}

/**
 * What must be said of the clients of the name, given what is wrong with the DNS record. Undefined if they follow a
 * record that is right. The health checkers get no flag from a dark Region either. Pure.
 */
export const ofTakeover = (
  flag: FlagReading | undefined,
  { lead, record }: { readonly lead: Region; readonly record: Reach | undefined },
): Reach | undefined => {
  if (!flag) return undefined;
  const { refuge, isRaised } = flag;
  if (isRaised.outcome === 'answered' && isRaised.value)
    return refuge === lead
      ? record && { state: 'served', why: 'the flag points them there' }
      : { state: 'unserved', why: `the flag points them to ${refuge}` };
  if (isRaised.outcome === 'answered' || (isRaised.outcome === 'dark' && refuge !== lead))
    return record && { state: record.state, why: 'they follow that record' };
  if (refuge === lead && !record) return undefined;
  return { state: 'unknown', why: 'the flag could not be read' };
};

/** The flag in a few words. Pure. */
export const flagText = ({ name, refuge, isRaised }: FlagReading): string => {
  if (isRaised.outcome !== 'answered') return `not read in ${refuge}`;
  return isRaised.value ? `raised: ${name} points to ${refuge}` : `not raised: ${name} follows the DNS record`;
};
