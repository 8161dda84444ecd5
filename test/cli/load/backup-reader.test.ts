import { Readable } from 'node:stream';
import { expect, test } from '@jest/globals';
import type { HttpRequest } from '@smithy/core/protocols';
import { createBackupReader, RoleDenied } from '../../../cli/operate/load/backup-reader.ts';
import { hourMs, minuteMs } from '../../../functions/shared/time.ts';

const respond = (statusCode: number, body = '') => ({
  response: { statusCode, headers: {}, body: Readable.from([Buffer.from(body)]) },
});
const denial = '<Error><Code>AccessDenied</Code></Error>';

/** A reader whose requests are answered in memory. `calls` has the signer and the service of each. */
const aReader = ({ isTagged = false, mayAssume = true, sessionMs = hourMs }) => {
  const calls: string[] = [];
  const roles: unknown[] = [];
  const handle = async ({ headers, body }: HttpRequest) => {
    const [, signer, region, service] =
      /Credential=(\w+)\/\d+\/([\w-]+)\/(\w+)/.exec(headers.authorization ?? '') ?? [];
    calls.push(`${signer} ${service} ${region}`);
    if (service === 's3') return isTagged || signer === 'role' ? respond(200) : respond(403, denial);
    if (!mayAssume) return respond(403, `<ErrorResponse>${denial}</ErrorResponse>`);
    roles.push(new URLSearchParams(body).get('RoleArn'));
    const expiration = `<Expiration>${new Date(Date.now() + sessionMs).toISOString()}</Expiration>`;
    const credentials = `<AccessKeyId>role</AccessKeyId><SecretAccessKey>any</SecretAccessKey>${expiration}`;
    const result = `<AssumeRoleResult><Credentials>${credentials}</Credentials></AssumeRoleResult>`;
    return respond(200, `<AssumeRoleResponse>${result}</AssumeRoleResponse>`);
  };
  const getObject = createBackupReader(
    {
      credentials: async () => ({ accessKeyId: 'user', secretAccessKey: 'any' }),
      transport: () => ({ handle }),
      log: { info: () => {}, warn: () => {} },
    },
    { deployment: { account: '111122223333', name: 'staging' }, region: 'us-gov-west-1' },
  );
  const readTwice = async () => {
    for (const Key of ['1.rdb', '2.rdb']) await getObject({ Bucket: 'backups', Key });
    return calls.map((call) => call.replace(' us-gov-west-1', ''));
  };
  return { readTwice, roles };
};

test('a user who may read the files assumes no role', async () => {
  expect(await aReader({ isTagged: true }).readTwice()).toEqual(['user s3', 'user s3']);
});

test("after one denial, the deployment's role is assumed once, in the Region of the backup", async () => {
  const { readTwice, roles } = aReader({});
  expect(await readTwice()).toEqual(['user s3', 'user sts', 'role s3', 'role s3']);
  expect(roles).toEqual(['arn:aws-us-gov:iam::111122223333:role/staging-failover-backup-reader-us-gov-west-1']);
});

test('a session that is about to expire is renewed', async () => {
  const calls = await aReader({ sessionMs: minuteMs }).readTwice();
  expect(calls.slice(calls.indexOf('role s3'))).toContain('user sts');
});

test('a denial by STS is told apart from a denial by S3', async () => {
  await expect(aReader({ mayAssume: false }).readTwice()).rejects.toBeInstanceOf(RoleDenied);
});
