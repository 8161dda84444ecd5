import { highestRecord } from '../domain/own-role.ts';
import { publishedHosts } from '../domain/published-record.ts';
import type { Finding } from '../domain/readiness.ts';
import { obstacleTo, readDnsRecord } from '../publication/record-as-it-stands.ts';
import type { ReadinessInput, ReadinessPorts } from './readiness-check.ts';

export interface RecordReadiness {
  /** The TTL of the DNS record is so long that clients would follow a failover too late. */
  readonly isTtlTooLong: boolean;
  readonly findings: readonly Finding[];
}

/** Only the Region that is published as the primary checks the record. */
export const checkDnsRecord = async (
  ports: ReadinessPorts,
  { observation, memory }: ReadinessInput,
): Promise<RecordReadiness> => {
  const { here, datastore } = observation;
  const record = highestRecord(observation);
  if (record?.primaryRegion !== here) return { isTtlTooLong: false, findings: [] };
  const known = [...(memory?.knownHosts ?? []), ...publishedHosts(observation)];
  const found = await readDnsRecord(ports, { datastore, record, known });
  const obstacle = found && (await obstacleTo(ports, { datastore }, found));
  return {
    isTtlTooLong: found?.isTtlTooLong ?? false,
    findings: obstacle ? [{ reason: 'RecordConflict', detail: `${obstacle}. It would not follow a failover` }] : [],
  };
};
