import { records } from '../../functions/aws/records.ts';
import { attempt } from '../../functions/shared/call-result.ts';
import type { CallResult } from '../../functions/views.ts';
import type { Session } from './session.ts';

/** Reads the target of a DNS record from Route 53. Never rejects, and returns within the timeout. */
export const readDnsTarget = (
  session: Session,
  { zone, record }: { readonly zone: string; readonly record: string },
): Promise<CallResult<string | undefined>> => {
  const world = session.world(session.config.regions[0] ?? '');
  const lookup = attempt(async () => (await records(world).read(zone, record)).flatMap(({ values }) => values)[0]);
  return session.withTimeout('Route 53', lookup);
};
