import type { ConfigInput } from '../../functions/contract/config.ts';

const home = 'us-east-1';
const network = { vpc: 'vpc-0a', subnets: ['subnet-0a'], securityGroups: ['sg-0a'] };

/**
 * Caches that use as little of the us-east-1 stack as possible: they are not restored there and have no optional parts.
 * Their backups are spread across `others`.
 */
export const cheapCaches = (count: number, others: readonly string[] = ['us-west-2']): ConfigInput => {
  const caches = Array.from({ length: count }, (_, index) => {
    const [name, other = ''] = [`c${index}`, others[index % others.length]];
    const cache = {
      home,
      replicationGroups: { [home]: name, [other]: name },
      restore: { [other]: { subnetGroup: 'caches', securityGroups: ['sg-0b'] } },
      access: { tls: true },
      network: { [home]: network, [other]: network },
      dns: 'none',
    };
    return [name, cache];
  });
  return { account: '111122223333', regions: [home, ...others], datastores: {}, backups: Object.fromEntries(caches) };
};
