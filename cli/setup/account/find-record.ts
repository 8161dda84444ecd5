import {
  ListHostedZonesCommand,
  ListResourceRecordSetsCommand,
  type ListResourceRecordSetsCommandInput,
  type ListResourceRecordSetsCommandOutput,
  Route53Client,
} from '@aws-sdk/client-route-53';
import { readAllPages } from '../../../functions/aws/paginate.ts';
import { normalizeHost } from '../../../functions/shared/host.ts';
import type { CallResult } from '../../../functions/views.ts';
import { type Aws, callWithTimeout } from '../../aws/connect-to-aws.ts';
import { retryIfThrottled } from '../../aws/retry-throttled.ts';
import type { ReadFailure } from './read-failures.ts';

/** A CNAME record and its target host. */
export interface DiscoveredRecord {
  readonly zone: string;
  readonly record: string;
  readonly ttl: number;
  readonly host: string;
  /** Whether the record uses a routing policy, such as weighted routing. The functions never update such records. */
  readonly isRouted: boolean;
}

interface RecordSearchResult {
  readonly records: readonly DiscoveredRecord[];
  readonly readFailures: readonly ReadFailure[];
}

type CallRoute53 = <T>(call: (client: Route53Client) => Promise<T>) => Promise<CallResult<T>>;

/** The maximum number of pages (300 records each) read from each zone. */
const maxPages = 10;

/** Lists the CNAME records in the account's hosted zones. Read-only, and never rejects. */
export const findRecords = async (aws: Aws, region: string): Promise<RecordSearchResult> => {
  const client = aws.connect(Route53Client, region);
  const callRoute53: CallRoute53 = (call) =>
    callWithTimeout(aws, 'Route 53', () => retryIfThrottled(() => call(client)));
  const zones = await callRoute53((client) =>
    readAllPages(
      (Marker) => client.send(new ListHostedZonesCommand({ Marker })),
      (page) => page.NextMarker,
    ),
  );
  if (zones.outcome !== 'answered')
    return { records: [], readFailures: [{ resource: 'the hosted zones', detail: zones.detail }] };
  const zoneResults: RecordSearchResult[] = [];
  // Read the zones sequentially to stay within the Route 53 quota.
  for (const { Id = '' } of zones.value.flatMap((page) => page.HostedZones ?? []))
    zoneResults.push(await readZone(callRoute53, Id.replace(/^\/hostedzone\//, '')));
  return {
    records: zoneResults.flatMap(({ records }) => records),
    readFailures: zoneResults.flatMap(({ readFailures }) => readFailures),
  };
};

const readZone = async (callRoute53: CallRoute53, zone: string): Promise<RecordSearchResult> => {
  const records: DiscoveredRecord[] = [];
  let nextRequest: ListResourceRecordSetsCommandInput = { HostedZoneId: zone };
  const toPartialResult = (detail: string): RecordSearchResult => {
    const rangeSuffix = nextRequest.StartRecordName === undefined ? '' : ` from ${nextRequest.StartRecordName} onwards`;
    return { records, readFailures: [{ resource: `the zone ${zone}${rangeSuffix}`, detail }] };
  };
  for (let pages = 0; pages < maxPages; pages++) {
    const page = await callRoute53((client) => client.send(new ListResourceRecordSetsCommand(nextRequest)));
    if (page.outcome !== 'answered') return toPartialResult(page.detail);
    records.push(...extractCnames(zone, page.value));
    const { IsTruncated, NextRecordName, NextRecordType, NextRecordIdentifier } = page.value;
    if (!IsTruncated) return { records, readFailures: [] };
    nextRequest = {
      HostedZoneId: zone,
      StartRecordName: NextRecordName,
      StartRecordType: NextRecordType,
      StartRecordIdentifier: NextRecordIdentifier,
    };
  }
  return toPartialResult(`only the first ${maxPages} pages of a zone are read`);
};

const extractCnames = (
  zone: string,
  { ResourceRecordSets = [] }: ListResourceRecordSetsCommandOutput,
): DiscoveredRecord[] =>
  ResourceRecordSets.filter(({ Type }) => Type === 'CNAME').map(
    ({ Name = '', TTL = 60, ResourceRecords = [], SetIdentifier }) => ({
      zone,
      record: normalizeHost(Name),
      ttl: TTL,
      host: normalizeHost(ResourceRecords[0]?.Value ?? ''),
      isRouted: SetIdentifier !== undefined,
    }),
  );
