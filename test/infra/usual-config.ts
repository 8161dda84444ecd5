import demo from '../../failover.config.ts';
import type { Config } from '../../functions/contract/config.ts';
import { defineConfig } from '../../functions/contract/define-config.ts';

const [home, target] = ['us-east-1', 'us-west-2'];
const suffixes = { [home]: 'use1', [target]: 'usw2' };
const inEach = <T>(of: (region: string) => T) => ({ [home]: of(home), [target]: of(target) });
const securityGroups = ['sg-0123456789abcdef0'];
const subnets = ['subnet-0123456789abcdef0', 'subnet-0123456789abcdef1'];

/** An unnamed compact deployment in two Regions, with names of 16 characters and every feature. */
export const usualConfig = (counts: { datastores: number; caches: number }, auth: 'iam' | 'secret'): Config => {
  const entries = (prefix: string, length: number, own: (name: string) => object) =>
    Array.from({ length }, (_, index) => `${prefix}${index}`.padEnd(16, 'x')).map((name) => {
      const secret = inEach(
        (each) => `arn:aws:secretsmanager:${each}:${demo.account}:secret:production/${name}-AbCdEf`,
      );
      const common = {
        replicationGroups: inEach((each) => `${name}-${suffixes[each]}`),
        access: { tls: true, auth: auth === 'iam' ? { iam: { user: `${name}-user` } } : { secret } },
        network: inEach(() => ({ vpc: 'vpc-0123456789abcdef0', subnets, securityGroups })),
        dns: { zone: 'Z0SESSIONS0EXAMPLE', record: `${name}.example.internal` },
        ecsServices: inEach(() => [name, 'web'].map((service) => ({ cluster: 'production', service }))),
      };
      return [name, { ...common, ...own(name) }];
    });
  const schedule = 'cron(0 10 ? * TUE#1 *)';
  const datastores = entries('s', counts.datastores, (name) => ({
    globalReplicationGroupId: `ldgnf-${name}`,
    preference: [target, home],
    profile: 'fast',
    announcePrimary: true,
    policy: { separation: 'approve' },
    gameDays: { home, outageLimit: 300, schedule },
  }));
  const caches = entries('c', counts.caches, (name) => ({
    home,
    restore: inEach((each) => ({
      ...{ subnetGroup: 'caches', securityGroups, spare: `${name}-${suffixes[each]}-b` },
      ...(auth === 'iam' && { userGroups: [`${name}-users`] }),
      ...(each === target && { testSchedule: schedule }),
    })),
  }));
  return defineConfig({
    ...{ account: demo.account, regions: [home, target], compact: true, pageTo: ['on-call@example.com'] },
    ...{ pager: true, chat: true, dashboard: true, approveInConsole: true },
    ...(counts.datastores > 0 && { witness: 'eu-west-1' }),
    tags: { team: 'payments', environment: 'production', 'cost-centre': '4711' },
    datastores: Object.fromEntries(datastores),
    backups: Object.fromEntries(caches),
  });
};
