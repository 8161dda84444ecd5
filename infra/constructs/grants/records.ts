import type { Dns } from '../../../functions/contract/config.ts';
import { names } from '../../../functions/contract/names.ts';
import type { RegionContext } from '../region-context.ts';
import { createArnBuilder, listLocalDatastores } from '../region-context.ts';
import { getPartSid, grant, type Statement, splitForStatements } from './grant.ts';

/** Route 53 permissions for these caches' DNS records. */
export const recordGrants = (
  context: RegionContext,
  caches: readonly { readonly dns: Dns }[] = listLocalDatastores(context).map(([, datastore]) => datastore),
) => {
  const arn = createArnBuilder(context);
  const dnsSettings = caches.flatMap(({ dns }) => (dns === 'none' ? [] : [dns]));
  const zones = [...new Set(dnsSettings.map(({ zone }) => zone))];
  const recordsByZone = zones.map(
    (zone) => [zone, dnsSettings.filter((dns) => dns.zone === zone).map(({ record }) => record)] as const,
  );

  return {
    readRecords: grant({
      sid: 'ReadRecords',
      actions: ['route53:ListResourceRecordSets'],
      resources: zones.map(arn.zone),
    }),
    /** Checked in advance, because a failover could not update a protected DNS record. */
    readProtections: grant({
      sid: 'ReadProtections',
      actions: ['route53:ListResourceRecordSetProtections'],
      resources: zones.map(arn.zone),
    }),
    /**
     * Change only these DNS records and their epoch records, and nothing else in the zone.
     * https://docs.aws.amazon.com/Route53/latest/DeveloperGuide/specifying-rrset-conditions.html
     */
    changeRecords: {
      statements: recordsByZone.flatMap(([zone, records], index) =>
        buildChangeStatements(arn.zone(zone), records, index),
      ),
    },
  };
};

const buildChangeStatements = (zone: string, records: readonly string[], index: number): readonly Statement[] =>
  splitForStatements(records, (record) => 2 * record.length + names.epochRecord('').length + 6).map(
    (part, partIndex) => ({
      sid: getPartSid(`ChangeRecordsInZone${index}`, partIndex),
      actions: ['route53:ChangeResourceRecordSets'],
      resources: [zone],
      conditions: {
        'ForAllValues:StringEquals': {
          'route53:ChangeResourceRecordSetsNormalizedRecordNames': part.flatMap((record) => [
            record,
            names.epochRecord(record),
          ]),
          'route53:ChangeResourceRecordSetsRecordTypes': ['CNAME', 'TXT'],
          'route53:ChangeResourceRecordSetsActions': ['CREATE', 'DELETE'],
        },
      },
    }),
  );
