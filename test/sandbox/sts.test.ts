import { expect, test } from '@jest/globals';
import { createSts } from '../../sandbox/aws/services/sts.ts';
import { callService } from '../support/call-service.ts';

const call = callService(createSts().service);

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
