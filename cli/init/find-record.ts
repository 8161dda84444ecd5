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
import { type Aws, askInTime } from '../aws/reach-aws.ts';
import { despiteThrottling, type Unread } from './unread.ts';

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
  readonly unread: readonly Unread[];
}

type Ask = <T>(call: (client: Route53Client) => Promise<T>) => Promise<CallResult<T>>;

/** The maximum number of pages (300 records each) read from each zone. */
const maxPages = 10;

/** Lists the CNAME records in the account's hosted zones. Read-only, and never rejects. */
export const findRecords = async (aws: Aws, region: string): Promise<Findings> => {
  const client = aws.connect(Route53Client, region);
  const ask: Ask = (call) => askInTime(aws, 'Route 53', () => despiteThrottling(() => call(client)));
  const zones = await ask((client) =>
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
    read.push(await readZone(ask, Id.replace(/^\/hostedzone\//, '')));
  return { records: read.flatMap(({ records }) => records), unread: read.flatMap(({ unread }) => unread) };
};

const readZone = async (ask: Ask, zone: string): Promise<Findings> => {
  const records: FoundRecord[] = [];
  let next: ListResourceRecordSetsCommandInput = { HostedZoneId: zone };
  const stopped = (detail: string): Findings => {
    const rest = next.StartRecordName === undefined ? '' : ` from ${next.StartRecordName} onwards`;
    return { records, unread: [{ what: `the zone ${zone}${rest}`, detail }] };
  };
  for (let pages = 0; pages < maxPages; pages++) {
    const page = await ask((client) => client.send(new ListResourceRecordSetsCommand(next)));
    if (page.outcome !== 'answered') return stopped(page.detail);
    records.push(...cnamesIn(zone, page.value));
    const { IsTruncated, NextRecordName, NextRecordType, NextRecordIdentifier } = page.value;
    if (!IsTruncated) return { records, unread: [] };
    next = {
      HostedZoneId: zone,
      StartRecordName: NextRecordName,
      StartRecordType: NextRecordType,
      StartRecordIdentifier: NextRecordIdentifier,
    };
  }
  return stopped(`only the first ${maxPages} pages of a zone are read`);
};

const cnamesIn = (zone: string, { ResourceRecordSets = [] }: ListResourceRecordSetsCommandOutput): FoundRecord[] =>
  ResourceRecordSets.filter(({ Type }) => Type === 'CNAME').map(
    ({ Name = '', TTL = 60, ResourceRecords = [], SetIdentifier }) => ({
      zone,
      record: normalizeHost(Name),
      ttl: TTL,
      host: normalizeHost(ResourceRecords[0]?.Value ?? ''),
      isRouted: SetIdentifier !== undefined,
    }),
  );
