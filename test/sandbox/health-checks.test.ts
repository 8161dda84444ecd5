import { expect, test } from '@jest/globals';
import { createRoute53 } from '../../sandbox/aws/services/route53.ts';
import { contentFromBytes, createS3 } from '../../sandbox/aws/services/s3.ts';
import { createResolver } from '../../sandbox/dns.ts';
import { History } from '../../sandbox/history.ts';
import { createIam } from '../../sandbox/iam.ts';
import { Network } from '../../sandbox/network.ts';
import { manualClock } from '../support/manual-clock.ts';

const region = 'us-west-2';
const policyFor = (range: string) => ({
  Statement: {
    Effect: 'Allow',
    Principal: { AWS: '*' },
    Action: 's3:GetObject',
    Resource: 'arn:aws:s3:::flags/*',
    Condition: { IpAddress: { 'aws:SourceIp': [range] } },
  },
});

/** A failover pair whose inverted check requests an S3 object, with a delay of 30 s. */
const aPair = ({ range = '15.177.0.0/18', host = `flags.s3.${region}.amazonaws.com` } = {}) => {
  const clock = manualClock();
  const history = new History(clock);
  const network = new Network(['us-east-1', region], history);
  const s3 = createS3({ clock, history, network, account: '111122223333', authorize: createIam().authorize });
  s3.ensureBucket({ name: 'flags', region, versioned: false, replication: [] });
  s3.setBucketPolicy('flags', policyFor(range));
  const delays = { apply: 0, insync: 0, healthCheck: 30_000 };
  const route53 = createRoute53({ clock, history, web: s3.anonymous, delays });
  route53.createZone({ id: 'Z1', name: 'example.internal', private: true });
  route53.ensureHealthCheck({ id: 'check', host, path: '/flag', isInverted: true });
  const setOf = (Failover: 'PRIMARY' | 'SECONDARY') => ({
    Name: 'a.example.internal',
    Type: 'CNAME' as const,
    TTL: 5,
    Failover,
    SetIdentifier: Failover,
    ResourceRecords: [{ Value: Failover.toLowerCase() }],
  });
  route53.ensureRecords('Z1', [{ ...setOf('PRIMARY'), HealthCheckId: 'check' }, setOf('SECONDARY')]);
  const resolver = createResolver({ zones: route53.published, names: () => new Map() });
  const after = async (ms: number): Promise<unknown> => {
    await clock.advance(ms);
    return resolver.resolve('a.example.internal', 'CNAME').answers[0]?.data;
  };
  return {
    network,
    s3,
    after,
    raise: () => s3.write({ bucket: 'flags', key: 'flag' }, contentFromBytes(new Uint8Array())),
  };
};

test('a new inverted check is unhealthy, and then follows its endpoint after the delay, even without us-east-1', async () => {
  const { network, after, raise } = aPair();
  expect([await after(0), await after(30_000)]).toEqual(['secondary', 'primary']);
  network.blackout('us-east-1');
  raise();
  expect([await after(29_999), await after(1)]).toEqual(['primary', 'secondary']);
  network.blackout(region);
  expect(await after(30_000)).toBe('primary');
});

test('a checker cannot get an object that the policy denies to its address, and treats a redirect as success', async () => {
  const blocked = aPair({ range: '192.0.2.0/24' });
  blocked.raise();
  expect(await blocked.after(30_000)).toBe('primary');
  expect(await aPair({ host: 'flags.s3.amazonaws.com' }).after(30_000)).toBe('secondary');
});

test('a policy that Block Public Access would reject is rejected', () => {
  expect(() => aPair({ range: '0.0.0.0/1' })).toThrow('does not support statement');
});
