import { expect, test } from '@jest/globals';
import { createSts } from '../../sandbox/aws/services/sts.ts';
import { createIam } from '../../sandbox/iam.ts';
import { Credentials } from '../../sandbox/world/administrator.ts';
import { callService } from '../support/call-service.ts';

const [iam, credentials] = [createIam(), new Credentials()];
const call = callService(createSts({ clock: { now: () => 0 }, iam, getRoleCredentials: credentials.of }).service);

test('unknown credentials are treated as an account administrator', async () => {
  expect(await call('GetCallerIdentity', {})).toEqual({
    Account: '111122223333',
    UserId: expect.any(String),
    Arn: 'arn:aws:iam::111122223333:user/administrator',
  });
});

test("a function's identity is a session of its role, without the role's path", async () => {
  const roleArn = 'arn:aws:iam::111122223333:role/service-role/AssessHealth';
  expect(await call('GetCallerIdentity', {}, { principal: { kind: 'role', roleArn } })).toMatchObject({
    Arn: 'arn:aws:sts::111122223333:assumed-role/AssessHealth/sandbox',
  });
});

test('a role can be assumed, for an hour, only if it trusts the account', async () => {
  const RoleArn = 'arn:aws:iam::111122223333:role/reader';
  const trust = (Principal: object) =>
    iam.trust(RoleArn, { Statement: { Effect: 'Allow', Action: 'sts:AssumeRole', Principal } });
  const assume = async () => call('AssumeRole', { RoleArn, RoleSessionName: 'ada' });
  await expect(assume()).rejects.toMatchObject({ code: 'AccessDenied' });
  trust({ Service: 'lambda.amazonaws.com' });
  await expect(assume()).rejects.toMatchObject({ code: 'AccessDenied' });
  trust({ AWS: 'arn:aws:iam::111122223333:root' });
  const { AccessKeyId, Expiration } = Object(await assume()).Credentials;
  expect(Expiration).toEqual(new Date(3_600_000));
  expect(credentials.byAccessKey.get(AccessKeyId)).toMatchObject({ roleArn: RoleArn });
});
