import { SSMClient, type SSMClientConfig } from '@aws-sdk/client-ssm';
import { realClock as clock } from '../../../sandbox/clock.ts';
import { SessionClient } from '../../../sandbox/drill/clients/session-client.ts';
import { createDnsSource, createParameterSource } from '../../../sandbox/drill/clients/sources.ts';
import { clientSettings } from '../../../sandbox/drill/settings.ts';
import type { Caches } from './caches.ts';
import { domain, type Zone } from './zone.ts';

interface Options {
  readonly name: string;
  readonly caches: Caches;
  readonly zone: Zone;
  /** The options for Parameter Store in the application's Region. */
  readonly aws: SSMClientConfig & { readonly region: string };
}

/** Starts two real Redis clients that keep writing. One follows the parameter, and the other follows the DNS record. */
export const startApplication = ({ name, caches: { redis }, zone, aws }: Options): readonly SessionClient[] => {
  const sources = {
    parameter: createParameterSource({
      ...clientSettings,
      stores: [new SSMClient(aws)],
      parameter: `/failover/${name}/endpoint`,
      clock,
    }),
    record: createDnsSource({
      ...clientSettings,
      record: `${name}.${domain}`,
      port: redis.of.get(name)?.port ?? 0,
      server: `${zone.host}:${zone.port}`,
      clock,
    }),
  };
  return Object.entries(sources).map(
    ([follows, source]) =>
      new SessionClient({
        ...clientSettings,
        name: follows,
        source,
        clock,
        random: Math.random,
        writesPerSecond: 5,
        timeToLiveMs: 3_600_000,
        resolveAddress: (target) => {
          const address = redis.addressFor(aws.region, target.host, target.port);
          return address && { ...address, ...redis.clientOptionsAt(target) };
        },
        onChange: () => {},
      }),
  );
};
