import { expect, test } from '@jest/globals';
import { createIam } from '../../sandbox/iam.ts';
import { iamFaultsIn } from '../infra/iam-reference.ts';
import { codeUnder, pageOf } from './markdown.ts';

const deny = JSON.parse(codeUnder(pageOf('docs/terraform.md'), 'A Deny for every tool')[0]);

// IAM accepts a Deny that matches nothing.
test("the Deny for a pipeline agrees with AWS's reference", async () => {
  const resources = { Deny: { Type: 'AWS::IAM::ManagedPolicy', Properties: { PolicyDocument: deny } } };
  expect(await iamFaultsIn({ resources })).toEqual([]);
});

const isAllowed = (action: string, resource: string): boolean => {
  const [iam, roleArn] = [createIam(), 'arn:aws:iam::111122223333:role/pipeline'];
  iam.allow(roleArn, { ...deny, Statement: [{ Effect: 'Allow', Action: '*', Resource: '*' }, ...deny.Statement] });
  const access = { action: `elasticache:${action}`, resources: [resource] };
  return iam.authorize({ kind: 'role', roleArn, session: 'apply' }, access).allowed;
};

const group = (id: string): string => `arn:aws:elasticache::111122223333:globalreplicationgroup:${id}`;
const cluster = (id: string): string => `arn:aws:elasticache:us-west-2:111122223333:replicationgroup:${id}`;

test.each(['FailoverGlobalReplicationGroup', 'DisassociateGlobalReplicationGroup', 'DeleteGlobalReplicationGroup'])(
  'it denies %s on the datastore, also after a rebuild, and on no other',
  (action) => {
    const ids = ['ldgnf-sessions', 'sgaui-sessions2', 'ldgnf-other'];
    expect(ids.filter((id) => isAllowed(action, group(id)))).toEqual(['ldgnf-other']);
  },
);

test.each(['DeleteReplicationGroup', 'CreateReplicationGroup', 'CreateGlobalReplicationGroup'])(
  'it denies %s on the members and the backed-up cache, and on no other',
  (action) => {
    const ids = ['sessions-usw2', 'sessions2-usw2', 'catalog-usw2', 'other'];
    expect(ids.filter((id) => isAllowed(action, cluster(id)))).toEqual(['other']);
  },
);

test.each([
  ['DeleteServerlessCache', 'serverlesscache:carts-b'],
  ['CreateServerlessCache', 'serverlesscache:carts'],
  ['DeleteCacheCluster', 'cluster:legacy'],
  ['CreateCacheCluster', 'cluster:legacy'],
])('it denies %s on %s, and on no other', (action, resource) => {
  const arn = `arn:aws:elasticache:us-west-2:111122223333:${resource}`;
  expect([arn, arn.replace(/[^:]+$/, 'other')].map((each) => isAllowed(action, each))).toEqual([false, true]);
});

test('it still lets the pipeline scale and upgrade', () => {
  expect(isAllowed('ModifyGlobalReplicationGroup', group('ldgnf-sessions'))).toBe(true);
  expect(isAllowed('ModifyReplicationGroup', cluster('sessions-usw2'))).toBe(true);
});
