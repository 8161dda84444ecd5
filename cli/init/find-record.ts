import {
  ListHostedZonesCommand,
  ListResourceRecordSetsCommand,
  type ListResourceRecordSetsCommandInput,
  type ListResourceRecordSetsCommandOutput,
  Route53Client,
} from '@aws-sdk/client-route-53';
import { allPages } from '../../functions/aws/paginate.ts';
import type { CallResult } from '../../functions/ports.ts';
import { normalizeHost } from '../../functions/shared/host.ts';
import { type Aws, callWithTimeout } from '../aws/connect-to-aws.ts';
import { type ReadFailure, retryIfThrottled } from './read-failures.ts';

/** A CNAME record and its target host. */
export interface FoundRecord {
  readonly zone: string;
  readonly record: string;
  readonly ttl: number;
  readonly host: string;
  /** Whether the record uses a routing policy, such as weighted routing. The functions never update such records. */
  readonly isRouted: boolean;
}

interface Findings {
  readonly records: readonly FoundRecord[];
  readonly unread: readonly ReadFailure[];
}

type CallRoute53 = <T>(call: (client: Route53Client) => Promise<T>) => Promise<CallResult<T>>;

/** The maximum number of pages (300 records each) read from each zone. */
const maxPages = 10;

/** Lists the CNAME records in the account's hosted zones. Read-only, and never rejects. */
export const findRecords = async (aws: Aws, region: string): Promise<Findings> => {
  const client = aws.connect(Route53Client, region);
  const callRoute53: CallRoute53 = (call) =>
    callWithTimeout(aws, 'Route 53', () => retryIfThrottled(() => call(client)));
  const zones = await callRoute53((client) =>
    allPages(
      (Marker) => client.send(new ListHostedZonesCommand({ Marker })),
      (page) => page.NextMarker,
    ),
  );
  if (zones.outcome !== 'answered')
    return { records: [], unread: [{ what: 'the hosted zones', detail: zones.detail }] };
  const read: Findings[] = [];
  // Read the zones sequentially to stay within the Route 53 quota.
  for (const { Id = '' } of zones.value.flatMap((page) => page.HostedZones ?? []))
    read.push(await readZone(callRoute53, Id.replace(/^\/hostedzone\//, '')));
  return { records: read.flatMap(({ records }) => records), unread: read.flatMap(({ unread }) => unread) };
};

const readZone = async (callRoute53: CallRoute53, zone: string): Promise<Findings> => {
  const records: FoundRecord[] = [];
  let next: ListResourceRecordSetsCommandInput = { HostedZoneId: zone };
  const partialResult = (detail: string): Findings => {
    const rest = next.StartRecordName === undefined ? '' : ` from ${next.StartRecordName} onwards`;
    return { records, unread: [{ what: `the zone ${zone}${rest}`, detail }] };
  };
  for (let pages = 0; pages < maxPages; pages++) {
    const page = await callRoute53((client) => client.send(new ListResourceRecordSetsCommand(next)));
    if (page.outcome !== 'answered') return partialResult(page.detail);
    records.push(...extractCnames(zone, page.value));
    const { IsTruncated, NextRecordName, NextRecordType, NextRecordIdentifier } = page.value;
    if (!IsTruncated) return { records, unread: [] };
    next = {
      HostedZoneId: zone,
      StartRecordName: NextRecordName,
      StartRecordType: NextRecordType,
      StartRecordIdentifier: NextRecordIdentifier,
    };
  }
  return partialResult(`only the first ${maxPages} pages of a zone are read`);
};

const extractCnames = (zone: string, { ResourceRecordSets = [] }: ListResourceRecordSetsCommandOutput): FoundRecord[] =>
  ResourceRecordSets.filter(({ Type }) => Type === 'CNAME').map(
    ({ Name = '', TTL = 60, ResourceRecords = [], SetIdentifier }) => ({
      zone,
      record: normalizeHost(Name),
      ttl: TTL,
      host: normalizeHost(ResourceRecords[0]?.Value ?? ''),
      isRouted: SetIdentifier !== undefined,
    }),
  );
