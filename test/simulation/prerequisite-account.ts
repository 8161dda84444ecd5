import { defineConfig } from '../../functions/contract/define-config.ts';
import { secretsOf } from './assembly/shapes.ts';

export const home = 'us-east-1';
export const regions = [home, 'us-west-2'];

const auth = secretsOf('catalog', regions);

/** Each resource has a different name in each Region, so that it can break in only one. */
export const getNames = (region: string) => {
  const digit = regions.indexOf(region);
  return {
    vpc: `vpc-${digit}`,
    functionGroup: `sg-${digit}f`,
    cacheGroup: `sg-${digit}c`,
    subnetGroup: `subnets-${digit}`,
    userGroup: `users-${digit}`,
    parameterGroup: `parameters-${digit}`,
    nodeType: `cache.m${6 + digit}g.large`,
    kmsKey: `arn:aws:kms:${region}:111122223333:key/0a0a0a0a-0a0a-0a0a-0a0a-0a0a0a0a0a0a`,
    secret: String(auth.secret[region]),
  };
};

const listSubnets = (region: string): string[] => ['a', 'b'].map((zone) => `subnet-${regions.indexOf(region)}${zone}`);

const byRegion = <T>(build: (names: ReturnType<typeof getNames>, region: string) => T) =>
  Object.fromEntries(regions.map((region) => [region, build(getNames(region), region)]));

const buildCache = (name: string, kind: 'group' | 'node' | 'serverless') => ({
  home,
  ...(kind !== 'group' && { kind }),
  replicationGroups: byRegion((_, region) => (region === home ? name : `${name}-usw2`)),
  access: kind === 'node' ? { tls: false } : { tls: true, auth: secretsOf(name, regions) },
  network: byRegion(({ vpc, functionGroup }, region) => ({
    vpc,
    subnets: listSubnets(region),
    securityGroups: [functionGroup],
  })),
  restore: byRegion(({ cacheGroup, kmsKey, subnetGroup, userGroup, parameterGroup, nodeType }, region) => ({
    ...(region === home && { spare: `${name}-b` }),
    securityGroups: [cacheGroup],
    kmsKey,
    ...{
      group: { subnetGroup, nodeType, parameterGroup, userGroups: [userGroup] },
      node: { subnetGroup },
      serverless: { subnets: listSubnets(region), userGroups: [userGroup] },
    }[kind],
  })),
  dns: 'none' as const,
});

/** Returns an account with one cache of each kind. Each can be restored in both Regions. */
export const buildAccount = () => {
  const backups = {
    catalog: buildCache('catalog', 'group'),
    legacy: buildCache('legacy', 'node'),
    carts: buildCache('carts', 'serverless'),
  };
  const allow = (peer: string) => ({ fromPort: 6379, toPort: 6380, peer });
  const { vpc: homeVpc, functionGroup: homeFunctions } = getNames(home);
  // The active clusters have their own security group, so that no fault in the rules locks the functions out of them.
  const groups: Record<string, { vpc: string } & Record<'ingress' | 'egress', ReturnType<typeof allow>[]>> = {
    'sg-a': { vpc: homeVpc, ingress: [allow(homeFunctions)], egress: [] },
  };
  for (const { vpc, cacheGroup, functionGroup } of regions.map(getNames)) {
    groups[cacheGroup] = { vpc, ingress: [allow(functionGroup)], egress: [] };
    groups[functionGroup] = { vpc, ingress: [], egress: [allow('sg-a'), allow(cacheGroup)] };
  }
  const subnets = regions.flatMap((region) =>
    listSubnets(region).map(
      (id, index) =>
        [id, { vpc: getNames(region).vpc, range: `10.0.${index}.0/24`, zone: region + id.slice(-1) }] as const,
    ),
  );
  const placement = { subnets: listSubnets(home), securityGroups: ['sg-a'] };
  const vpcs = {
    groups,
    subnets: Object.fromEntries(subnets),
    subnetGroups: Object.fromEntries(regions.map((region) => [getNames(region).subnetGroup, listSubnets(region)])),
    clusters: Object.fromEntries(Object.keys(backups).map((id) => [id, placement])),
  };
  const config = defineConfig({ account: '111122223333', regions, datastores: {}, backups });
  return { config, vpcs, secrets: [] };
};

export type Account = ReturnType<typeof buildAccount>;
