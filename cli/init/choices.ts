import { partitionFilledBy } from '../../functions/contract/aws-regions.ts';
import type { ConfigInput } from '../../functions/contract/config.ts';
import { isTooLong } from '../../functions/publication/dns-change.ts';
import { chooseRecord, type RecordChoice } from './choose-record.ts';
import { type Found, shardsOf, shortTtl } from './compose-config.ts';
import type { FoundRecord } from './find-record.ts';

interface FoundInAccount {
  readonly found: readonly Found[];
  readonly records: readonly FoundRecord[];
}

/** One line for each setting that AWS did not dictate, with the reason for its value. Pure. */
export const choicesIn = (
  { regions, witness, datastores, approveInConsole, fewerWakes }: ConfigInput,
  { found, records }: FoundInAccount,
): readonly string[] => [
  witness === undefined
    ? `witness: none, because ${whyNoWitness(regions)}`
    : `witness: ${witness}, which has no member and accepts these credentials. It gets a small stack`,
  ...Object.entries(datastores).flatMap(([name, { globalReplicationGroupId, preference, functionMemory }]) => {
    const clusters = clustersOf(found, globalReplicationGroupId);
    return [
      `preference: ${preference?.join(', ')}; the present primary comes last`,
      ...(functionMemory ? [`functionMemory: ${functionMemory} MB, to read ${shardsOf(clusters)} shards in time`] : []),
      ...onRecords(chooseRecord(clusters, records)).map((line) => `dns: ${line}`),
    ].map((line) => `${name}.${line}`);
  }),
  "policy: 'approve', so that you are asked before each promotion",
  "profile: 'fast', so that the caches are checked every 10 s. 'economy' checks every 60 s, and costs less",
  Object.values(datastores).some(({ announcePrimary }) => announcePrimary)
    ? "announcePrimary: true, so that the key failover:primary in each cache names the primary's Region"
    : 'announcePrimary: not set, because a configuration is deployed already. Turn it on once every Region runs this version',
  approveInConsole
    ? 'approveInConsole: true, so that you can approve without a shell. Whoever may start every workflow of the account can then approve too'
    : 'approveInConsole: not set, because a configuration is deployed already. SECURITY.md says who could approve with it',
  fewerWakes
    ? 'fewerWakes: true and wakeOnCompositeAlarms: false, so that a pager wakes you less often'
    : 'fewerWakes and wakeOnCompositeAlarms: not set, because a configuration is deployed already. They change what wakes you',
  "network: the functions run in the caches' own subnets and security groups. A group must allow the cache's port from itself (ingress) and to itself (egress); a cache's group often has no egress rule",
];

/** Settings that gdf cannot find in the account, and that most users want. */
export const worthAdding: readonly string[] = [
  'runbook: the URL of your copy of the runbook. Every page and alarm links to it',
  'clientAlarms, in each datastore: an alarm of your application. It is a second way to confirm an outage, which automatic failover needs',
  'dashboard: true, for a CloudWatch dashboard of each Region',
];

const whyNoWitness = (regions: readonly string[]): string =>
  partitionFilledBy(regions)
    ? "this partition has no third Region. So automation cannot be 'auto'"
    : 'no Region without members answered. Name one that your account may use';

const onRecords = ({ taken, undecided, leftOut }: RecordChoice): readonly string[] => [
  taken
    ? `${named(taken)}, the only plain CNAME of the primary that was found${onTtl(taken)}`
    : undecided.length > 0
      ? `'none', because several records point to the primary: ${undecided.map(named).join(', ')}`
      : "'none', because no plain CNAME of the primary was found. Clients must read the parameter",
  ...leftOut.map((record) => `${named(record)} is left out: ${record.why}`),
];

/** A failover keeps the TTL of a record that exists, unless it is too long. */
const onTtl = ({ ttl }: FoundRecord): string => {
  if (ttl <= shortTtl) return '';
  return isTooLong({ ttl })
    ? `. Its TTL of ${ttl} s becomes ${shortTtl} s once you have deployed`
    : `. It keeps its TTL, so clients follow a failover up to ${ttl} s late: lower the TTL to ${shortTtl} s in Route 53`;
};

const named = ({ record, zone }: FoundRecord): string => `${record} in zone ${zone}`;

/** The settings that only the user can decide, although the configuration is valid as it is. Pure. */
export const openChoicesIn = (
  { datastores }: ConfigInput,
  { found, records, isAllDnsRead }: FoundInAccount & { readonly isAllDnsRead: boolean },
): readonly string[] =>
  Object.entries(datastores).flatMap(([name, { globalReplicationGroupId }]) => {
    const { taken, undecided } = chooseRecord(clustersOf(found, globalReplicationGroupId), records);
    return taken || (undecided.length === 0 && isAllDnsRead)
      ? []
      : [`datastores.${name}.dns: if writers use a DNS record, put its { zone, record } in place of 'none'`];
  });

const clustersOf = (found: readonly Found[], id: string): Found['clusters'] =>
  found.find((each) => each.id === id)?.clusters ?? [];
