import path from 'node:path';
import { expect, test } from '@jest/globals';
import { listForeignResources } from '../../cli/setup/bootstrap/foreign-resources.ts';
import * as current from '../../cli/setup/bootstrap/template.ts';
import { skipped, withRelease } from '../upgrade/played.ts';
import { releasedCheckout } from '../upgrade/released.ts';

/** The first release with bootstrap stacks. */
const release = '0.7.0';
const stack = { deployment: { account: '111122223333', name: 'shop' }, name: 'shop-failover-bootstrap-us-west-2' };
const source = 'arn:aws:secretsmanager:us-east-1:111122223333:secret:prod/app-AbCdEf:REDIS_URL::';
const networks = [
  {
    range: '10.213.0.0/16',
    subnets: [0, 1, 2].map((at) => ({ zoneId: `usw2-az${at + 1}`, range: `10.213.${at}.0/24` })),
  },
  { vpc: 'vpc-1', subnets: ['subnet-1', 'subnet-2'], ranges: ['10.0.0.0/16'] },
  { vpc: 'vpc-1', subnets: ['subnet-3', 'subnet-4'], ranges: ['10.1.0.0/16', '10.0.0.0/16'] },
];

/** Every kind of resource, in each of its forms. */
const generate = (code: typeof current): current.Resources => {
  let resources = code.withKey({});
  for (const placement of networks.flatMap((network) => [6379, 7000].map((port) => ({ network, port }))))
    resources = code.withFunctionGroup(code.withRecoveryNetwork(resources, placement, stack.name), placement);
  resources = code.withParameterGroup(resources, 'a-1', { family: 'redis6.x', values: {} });
  resources = code.withParameterGroup(resources, 'b', {
    family: 'valkey8',
    values: { timeout: '7', 'notify-keyspace-events': '' },
  });
  resources = code.withPasswordCopy(resources, { cache: 'a-1', name: 'shop-failover-bootstrap/a-1', source });
  return code.withPasswordCopy(resources, { cache: 'b', name: 'shop-failover-bootstrap/b', source: undefined });
};

withRelease(`the stacks that 0.7.0 created are accepted, also with Terraform's sorted keys${skipped}`, async () => {
  const code: typeof current = await import(path.join(releasedCheckout(release), 'cli/setup/bootstrap/template.ts'));
  const sorted = Object.entries(code.buildTerraformTemplate(generate(code)).Resources).toSorted(([a], [b]) =>
    a < b ? -1 : 1,
  );
  for (const resources of [code.buildTemplate(generate(code)).Resources, Object.fromEntries(sorted)])
    expect(listForeignResources({ ...stack, resources })).toEqual([]);
});

/** Sets the value at a path such as `Key.Properties.KeyPolicy`. */
const listForeignAfter = (place: string, value: unknown): readonly string[] => {
  const resources = JSON.parse(JSON.stringify(generate(current)));
  const keys = place.split('.');
  keys.slice(0, -1).reduce((inner, key) => inner[key], resources)[String(keys.at(-1))] = value;
  return listForeignResources({ ...stack, resources });
};

test.each<[string, unknown]>([
  ['Extra', { Type: 'AWS::CloudFormation::Stack' }],
  ['SecondKey', current.withKey({}).Key],
  ['Key.Properties.KeyPolicy', {}],
  ['Key.DeletionPolicy', 'Delete'],
  ['Vpc.Condition', 'Never'],
  ['Passwordb.Properties.ReplicaRegions', [{ Region: 'eu-west-1' }]],
  ['Passwordb.Properties.Name', 'prod/database'],
  ['Clusters6379.Properties.SecurityGroupIngress.1', { IpProtocol: '-1', CidrIp: '0.0.0.0/0' }],
  ['Functions6379YvpcX1.Properties.SecurityGroupEgress.0.ToPort', 65535],
  ['Functions6379YvpcX1.Properties.VpcId', 'vpc-2'],
])('an edit of %s is found, and nothing else', (place, value) => {
  expect(listForeignAfter(place, value)).toEqual([place.split('.')[0]]);
});

test.each([{ 'Fn::ImportValue': 'other' }, { Ref: 'Other' }, '{{resolve:secretsmanager:prod/database}}'])(
  '%j is found in any place',
  (value) => {
    const listPlaces = (inner: unknown, prefix: string): readonly string[] =>
      Object.entries(typeof inner === 'object' ? Object(inner) : {}).flatMap(([key, next]) => [
        prefix + key,
        ...listPlaces(next, `${prefix}${key}.`),
      ]);
    expect(listPlaces(generate(current), '').filter((place) => listForeignAfter(place, value).length === 0)).toEqual(
      [],
    );
  },
);
