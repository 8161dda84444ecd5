import path from 'node:path';
import type { Route53 } from '@aws-sdk/client-route-53';
import type { RecordSet } from '../../../sandbox/aws/services/route53/record-set.ts';
import { startDns } from '../../../sandbox/dns.ts';
import type { Caches } from './caches.ts';

export const domain = 'example.internal';

/** The emulator serves no DNS, so the sandbox's server answers with the records in the emulator's Route 53. */
export const serveZone = async (route53: Route53, { redis }: Caches) => {
  let sets: readonly RecordSet[] = [];
  let id = '';
  const zones = () => [{ name: `${domain}.`, private: true, sets }];
  return {
    ...(await startDns({ zones, names: redis.names })),
    /** Creates the hosted zone, and returns its ID. */
    create: async (): Promise<string> => {
      const { HostedZone } = await route53.createHostedZone({ Name: domain, CallerReference: domain });
      id = path.basename(`${HostedZone?.Id}`);
      return id;
    },
    propagate: async (): Promise<void> => {
      sets = (await route53.listResourceRecordSets({ HostedZoneId: id })).ResourceRecordSets as RecordSet[];
    },
  };
};

export type Zone = Awaited<ReturnType<typeof serveZone>>;
