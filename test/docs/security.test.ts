import { expect, test } from '@jest/globals';
import { deploymentNames } from '../../functions/contract/deployment.ts';
import { names } from '../../functions/contract/names.ts';
import { createIam } from '../../sandbox/iam.ts';
import { iamFaultsIn } from '../infra/iam-reference.ts';
import { codeUnder, pageOf } from './markdown.ts';

const policyUnder = (heading: string) => JSON.parse(codeUnder(pageOf('SECURITY.md'), heading)[0]);

// IAM accepts a Deny that matches nothing.
test.each(['Three statements to add', 'Restrict who can approve'])(
  `the Deny under "%s" agrees with AWS's reference`,
  async (heading) => {
    const Properties = { PolicyDocument: policyUnder(heading) };
    expect(await iamFaultsIn({ resources: { Deny: { Type: 'AWS::IAM::ManagedPolicy', Properties } } })).toEqual([]);
  },
);

/** Whether a role with full access can still start a state machine. */
const mayStart = (role: string, machine: string): boolean => {
  const [iam, roleArn] = [createIam(), `arn:aws:iam::111122223333:role/${role}`];
  const deny = policyUnder('Restrict who can approve');
  iam.allow(roleArn, { ...deny, Statement: [{ Effect: 'Allow', Action: '*', Resource: '*' }, ...deny.Statement] });
  const resources = [`arn:aws:states:us-west-2:111122223333:stateMachine:${machine}`];
  const access = { action: 'states:StartExecution', resources, conditions: { 'aws:PrincipalArn': roleArn } };
  return iam.authorize({ kind: 'role', roleArn, session: 'any' }, access).allowed;
};

test.each([undefined, 'staging'])('in the deployment %s, only approvers may start an approval', (name) => {
  const { machine } = deploymentNames({ name, account: '111122223333' });
  const [approval, ...others] = [names.approval, names.stateMachine, names.backup, names.restore].map(machine);
  const roles = ['pipeline', 'FailoverApprover'];
  expect(roles.filter((role) => mayStart(role, String(approval)))).toEqual(['FailoverApprover']);
  expect(others.filter((other) => mayStart('pipeline', other))).toEqual(others);
});
