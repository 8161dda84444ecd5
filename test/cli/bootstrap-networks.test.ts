import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { renderLine } from '../../cli/output/text.ts';
import { chooseAccess } from '../../cli/setup/bootstrap/choose-access.ts';
import { askForConsent, findJoinedGroup } from '../../cli/setup/bootstrap/join-groups.ts';
import { formatPlan } from '../../cli/setup/bootstrap/plan-lines.ts';
import { planAccess, planTargets } from '../../cli/setup/bootstrap/plan-networks.ts';
import type { RegionNetworks } from '../../cli/setup/bootstrap/read-ec2.ts';
import { assertVpcRange, chooseRecoveryVpcs } from '../../cli/setup/bootstrap/recovery-vpc.ts';
import { type Resources, withFunctionGroup, withRecoveryNetwork } from '../../cli/setup/bootstrap/template.ts';
import { allowsConnection } from '../../sandbox/aws/services/elasticache/security-groups.ts';

const rule = (peer: string, fromPort = 6379, toPort = fromPort) => ({ peer, fromPort, toPort });
type Rules = Record<string, ReturnType<typeof rule>[]>;

/** The cache has the subnets 0 and 1. Even subnets are in one zone, and odd subnets are in another. */
const networksWith = (rules: Rules = {}): RegionNetworks => ({
  vpcs: [{ id: 'vpc-1', ranges: ['10.0.0.0/16'] }],
  subnets: [0, 1, 2, 3].map((at) => ({
    id: `subnet-${at}`,
    vpc: 'vpc-1',
    range: `10.0.${at}.0/24`,
    zoneId: `use1-az${(at % 2) + 1}`,
    freeAddresses: 9,
  })),
  groups: ['cache', 'web', 'worker', 'postgres', 'peered'].map((name) => ({
    id: `sg-${name}`,
    name,
    vpc: name === 'peered' ? 'vpc-2' : 'vpc-1',
    ingress: (rules[name] ?? []).map(({ peer, ...ports }) => ({
      ...ports,
      protocol: 'tcp',
      groups: peer.startsWith('sg-') ? [peer] : [],
      ranges: peer.includes('/') ? [peer] : [],
      hasPrefixList: peer.startsWith('pl-'),
    })),
  })),
  zoneIds: ['use1-az6', 'use1-az4', 'use1-az3', 'use1-az2', 'use1-az1'],
});
const cluster = { vpc: 'vpc-1', subnets: ['subnet-0', 'subnet-1'], securityGroups: ['sg-cache'], port: 6379 };
const choose = (rules: Rules) => chooseAccess(cluster, { networks: networksWith(rules), functionGroup: 'sg-ours' });

/** The subnets are in these zones, in order. */
const inZones = (zones: readonly number[], rules: Rules = {}): RegionNetworks => {
  const networks = networksWith(rules);
  return { ...networks, subnets: networks.subnets.map((subnet, at) => ({ ...subnet, zoneId: `use1-az${zones[at]}` })) };
};
const existing = { ...cluster, region: 'us-east-1', group: { ReplicationGroupId: 'jobs' } };
const toRegions = (networks: RegionNetworks) =>
  [{ region: 'us-east-1', networks, deployed: {}, ids: new Map() }] as never;
const accessTo = (changes: object, networks: RegionNetworks) =>
  planAccess({ name: 'jobs', clusters: [{ ...existing, ...changes }] } as never, toRegions(networks));
const describePlan = (plan: object) =>
  formatPlan({ stacks: [], access: [], targets: [], parameters: [], passwords: [], ...plan })
    .map((line) => renderLine(line, false))
    .join('\n');

describe('access to the cache', () => {
  test('a serverless cache need not open the port of its readers', () => {
    const networks = networksWith({ cache: [rule('10.0.0.0/16')] });
    expect(accessTo({ kind: 'serverless' }, networks)).toMatchObject([{ isAdmitted: true }]);
  });

  test('the plan asks for a rule only conditionally if the cache admits a prefix list', () => {
    const describeWith = (port: number) =>
      describePlan({ access: accessTo({}, networksWith({ cache: [rule('pl-1', port)] })) });
    expect(describeWith(6379)).toMatch(/you add an ingress rule in us-east-1 unless .*prefix list/);
    expect(describeWith(22)).toMatch(/you add an ingress rule in us-east-1$/);
  });

  test.each([
    [
      [3, 1, 2],
      [1, 2],
    ],
    [
      [3, 1],
      [0, 1],
    ],
    [
      [3, 1, 1],
      [0, 1],
    ],
  ])(
    'with a cache in the zones %j, the functions avoid a limited zone only if two others remain',
    (zones, expected) => {
      const subnets = zones.map((_, at) => `subnet-${at}`);
      const chooseIn = (rules: Rules) => accessTo({ subnets }, inZones([...zones, 3, 3], rules))[0]?.subnets;
      expect(chooseIn({ cache: [rule('10.0.0.0/16')] })).toEqual(expected.map((at) => `subnet-${at}`));
      expect(chooseIn({})?.includes('subnet-0')).toBe(expected.includes(0));
    },
  );

  test('the functions never get a subnet that Lambda cannot use', () => {
    const accessIn = (...subnets: string[]) => accessTo({ subnets }, networksWith());
    expect(accessIn('subnet-local', 'subnet-0')).toMatchObject([{ subnets: ['subnet-0'] }]);
    expect(() => accessIn('subnet-local')).toThrow(/jobs in us-east-1 has no IPv4 subnet in an Availability Zone/);
    expect(() => accessIn()).toThrow(/subnets of jobs in us-east-1 are unknown.*DescribeCacheSubnetGroups/);
  });

  test.each<[string, Rules, object]>([
    [
      'its VPC',
      { cache: [rule('10.0.0.0/16'), rule('sg-web')] },
      { isAdmitted: true, subnets: cluster.subnets, candidates: [] },
    ],
    ['other subnets', { cache: [rule('10.0.2.0/23')] }, { isAdmitted: true, subnets: ['subnet-2', 'subnet-3'] }],
    ['one of two zones', { cache: [rule('10.0.2.0/24')] }, { isAdmitted: false }],
    ["the functions' group", { cache: [rule('sg-ours'), rule('sg-web')] }, { isAdmitted: true, candidates: [] }],
    [
      'its own group',
      { cache: [rule('sg-web'), rule('sg-cache')] },
      { candidates: [{ id: 'sg-cache', needsConsent: false }, { needsConsent: true }] },
    ],
    [
      "its own group, with a second rule for a serverless cache's readers",
      { cache: [rule('sg-cache'), rule('sg-cache', 6380)] },
      { candidates: [{ id: 'sg-cache', needsConsent: false }] },
    ],
    [
      'its own group on every port',
      { cache: [rule('sg-cache', 0, 65_535)] },
      { candidates: [{ needsConsent: true, reach: ['cache:0-65535'] }] },
    ],
    [
      'two groups, of which one reaches a database',
      { cache: [rule('sg-web'), rule('sg-worker')], postgres: [rule('sg-web', 5432)] },
      {
        candidates: [
          { id: 'sg-worker', reach: [] },
          { id: 'sg-web', reach: ['postgres:5432'] },
        ],
      },
    ],
    ['a group in another VPC', { cache: [rule('sg-peered')] }, { isAdmitted: false, candidates: [] }],
  ])('if the cache admits %s, the functions get the least access that works', (_, rules, expected) => {
    expect(choose(rules)).toMatchObject(expected);
  });

  test('a group is joined only with consent for that group', async () => {
    const choice = { cache: 'catalog', ...choose({ cache: [rule('sg-web'), rule('sg-worker')] }) };
    const join = async (...specified: string[]) =>
      findJoinedGroup(choice, await askForConsent([choice], { specified, canPrompt: false }))?.id;
    expect(await join()).toBeUndefined();
    expect(await join('sg-worker')).toBe('sg-worker');
    await expect(join('sg-postgres')).rejects.toThrow('choose from sg-web, sg-worker');
  });

  test("the sandbox's security groups allow every way in that gdf offers, and no other", async () => {
    const peers = fc.constantFrom(
      '10.0.0.0/16',
      '10.0.0.0/24',
      '10.0.3.0/24',
      '10.0.0.0/25',
      'sg-cache',
      'sg-web',
      'sg-peered',
    );
    const rules = fc.array(fc.tuple(peers, fc.constantFrom([6379, 6379], [6379, 6380], [22, 22])), { maxLength: 4 });
    await fc.assert(
      fc.property(rules, (pairs) => {
        const ingress = pairs.map(([peer, range]) => rule(peer, ...range));
        const { subnets, isAdmitted, candidates } = choose({ cache: ingress });
        const networks = networksWith();
        const vpcs = {
          subnets: Object.fromEntries(networks.subnets.map((subnet) => [subnet.id, { ...subnet, zone: '' }])),
          groups: {
            ...Object.fromEntries(networks.groups.map(({ id, vpc }) => [id, { vpc, ingress, egress: [] }])),
            'sg-ours': { vpc: 'vpc-1', ingress: [], egress: [rule('10.0.0.0/16', 6379, 6380)] },
          },
          subnetGroups: {},
          clusters: {},
        };
        const connects = (...joined: string[]) =>
          allowsConnection(vpcs, {
            from: { subnets, securityGroups: ['sg-ours', ...joined] },
            to: cluster,
            port: 6379,
          });
        expect(connects()).toBe(isAdmitted);
        expect(candidates.filter(({ id }) => !connects(id))).toEqual([]);
      }),
    );
  });
});

describe('the recovery network', () => {
  const request = {
    subnets: [],
    ranges: [],
    cacheRanges: ['10.0.0.0/16'],
    usedRanges: ['10.0.0.0/16', '10.213.8.0/22'],
  };
  const plan = (changes: object = {}, deployed: Resources = {}) => {
    const [network] = chooseRecoveryVpcs([{ region: 'us-east-1', networks: networksWith(), deployed }], {
      ...request,
      ...changes,
    }).values();
    if (!network) throw new Error('no network was chosen');
    return network;
  };
  const extend = (deployed: Resources, changes: object = {}, port = 6379) => {
    const placement = { network: plan(changes, deployed), port };
    return withFunctionGroup(withRecoveryNetwork(deployed, placement, 'stack'), placement);
  };

  test('overlaps no VPC, and avoids the zones that lack current node types', () => {
    expect(plan()).toEqual({
      range: '10.214.0.0/16',
      subnets: [1, 2, 4].map((zone, at) => ({ zoneId: `use1-az${zone}`, range: `10.214.${at}.0/24` })),
    });
  });

  test("avoids Tokyo's limited zone, unless the VPC already exists", () => {
    const inTokyo = (zones: readonly number[], deployed: Resources = {}) => {
      const networks = { ...networksWith(), zoneIds: zones.map((zone) => `apne1-az${zone}`) };
      return chooseRecoveryVpcs([{ region: 'ap-northeast-1', networks, deployed }], request).get('ap-northeast-1');
    };
    expect(inTokyo([1, 2, 3, 4])?.subnets).toMatchObject([1, 2, 4].map((zone) => ({ zoneId: `apne1-az${zone}` })));
    const subnets = [1, 2, 3].map((zone, at) => ({ zoneId: `apne1-az${zone}`, range: `10.214.${at}.0/24` }));
    const network = { range: '10.214.0.0/16', subnets };
    expect(inTokyo([1, 2, 3, 4], withRecoveryNetwork({}, { network, port: 6379 }, 'stack'))).toEqual(network);
  });

  test("the plan warns about a user's subnet in a limited zone", () => {
    const caches = [{ name: 'jobs', cluster: existing, recoveryRegion: 'us-east-1', inRecoveryRegion: {} }] as never;
    const describeWith = (...subnets: string[]) =>
      describePlan({
        targets: planTargets(caches, { regions: toRegions(inZones([1, 2, 3, 4])), subnets, ranges: [] }),
      });
    expect(describeWith('subnet-1', 'subnet-2')).toMatch(/subnet-2 is in use1-az3.*--recovery-subnets/);
    expect(describeWith('subnet-0', 'subnet-1')).not.toContain('--recovery-subnets');
  });

  test('fits three subnets into the smallest block', () => {
    expect(plan({ ranges: ['192.168.7.0/24'] }).subnets).toMatchObject(
      [0, 64, 128].map((at) => ({ range: `192.168.7.${at}/26` })),
    );
  });

  test('has a different block in each Region', () => {
    const regions = ['us-east-1', 'us-west-2'].map((region) => ({ region, networks: networksWith(), deployed: {} }));
    expect([...chooseRecoveryVpcs(regions, request).values()]).toMatchObject([
      { range: '10.214.0.0/16' },
      { range: '10.215.0.0/16' },
    ]);
  });

  test('is kept by a second run, and no later run changes or removes a resource', () => {
    const first = extend({});
    expect(extend(first, { usedRanges: ['10.214.0.0/16'] })).toEqual(first);
    const moved = extend(extend(first, {}, 7000), { subnets: ['subnet-1', 'subnet-0'] });
    expect(moved).toMatchObject(first);
    expect(plan({}, moved)).toMatchObject({ vpc: 'vpc-1', subnets: ['subnet-0', 'subnet-1'] });
    expect(new Set(Object.values(moved).map(({ DeletionPolicy }) => DeletionPolicy))).toEqual(
      new Set(['RetainExceptOnCreate']),
    );
    expect(() => plan({ ranges: ['10.9.0.0/16'] }, first)).toThrow('already has 10.214.0.0/16');
  });

  test.each([
    [{ subnets: ['subnet-9'] }, 'subnet-9 is not an IPv4 subnet in a recovery Region'],
    [{ subnets: ['subnet-0'] }, 'expected two or three subnets'],
    [{ subnets: ['subnet-0', 'subnet-1', 'subnet-2'] }, 'each in a different Availability Zone'],
    [{ subnets: ['subnet-0', 'subnet-1'], ranges: ['10.9.0.0/16'] }, 'no VPC to create'],
    [{ ranges: ['10.0.4.0/22'] }, "overlaps a cache's VPC"],
  ])('cannot be %j', (changes, message) => {
    expect(() => plan(changes)).toThrow(message);
  });

  test.each(['10.0.0.0', '10.0.0.0/8', '10.0.0.0/25', '10.0.1.0/16', '10.0.0.256/24'])(
    '%s is not a block for a VPC',
    (range) => {
      expect(() => assertVpcRange(range)).toThrow('--cidr: expected');
    },
  );
});
