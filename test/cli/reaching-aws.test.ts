import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { type Agent, get } from 'node:https';
import { createSecureContext } from 'node:tls';
import { afterAll, describe, expect, test } from '@jest/globals';
import { createTransport } from '../../cli/aws/network.ts';
import { parseProxySetting, shouldBypassProxy } from '../../cli/aws/proxy.ts';
import { simulatedConfigPath } from '../../cli/aws/sandbox.ts';
import config from '../../failover.config.ts';
import { deadlines } from '../../functions/aws/deadlines.ts';
import { caFile, cleanUp, fakeAws, fakeProxy, keys, result, runGdfAgainst, ssoRegion } from './laptop.ts';

afterAll(cleanUp);

const pause = 'pause sessions --by ada';

const startUrl = 'https://example.awsapps.com/start';
const cached = (name: string, token: object) => ({
  [`sso/cache/${createHash('sha1').update(name).digest('hex')}.json`]: JSON.stringify({ accessToken: 'a', ...token }),
});
const sso = 'sso_account_id = 111122223333\nsso_role_name = OnCall';
const role = 'role_arn = arn:aws:iam::111122223333:role/operator';
const files = {
  config: [
    `[sso-session work]\nsso_start_url = ${startUrl}\nsso_region = ${ssoRegion}`,
    `[profile session]\nsso_session = work\n${sso}`,
    `[profile legacy]\nsso_start_url = ${startUrl}\nsso_region = ${ssoRegion}\n${sso}`,
    `[profile role]\nsource_profile = session\n${role}`,
    `[profile chain]\nsource_profile = role\n${role}`,
    `[profile web]\nweb_identity_token_file = ${caFile}\n${role}`,
  ].join('\n'),
  ...cached(startUrl, { expiresAt: '2099-01-01T00:00:00Z' }),
  // The session token has expired and must be refreshed first.
  ...cached('work', { expiresAt: '2020-01-01T00:00:00Z', clientId: 'c', clientSecret: 's', refreshToken: 'r' }),
};

describe('signing in', () => {
  test.each([
    ['legacy', 'sso'],
    ['chain', 'role-of-role-of-sso'],
    ['web', 'role-of-web'],
  ])('the profile "%s" signs in, and every call goes through the proxy', async (profile, key) => {
    const aws = await fakeAws();
    const proxy = await fakeProxy(aws);
    // Without the proxy, nothing is listening with TLS.
    const environment = { HTTPS_PROXY: `ada:secret@${proxy.address}`, FAKE_AWS_PORT: String(aws.plainPort) };
    expect(await runGdfAgainst(aws, `${pause} --profile ${profile}`, { files, environment })).toMatchObject({
      status: 0,
      err: '',
    });
    expect(aws.writes()).toMatchObject([{ key }, { key }]);
    expect(proxy.tunnels).toContainEqual({
      to: 'ssm.us-east-1.amazonaws.com:443',
      login: `Basic ${btoa('ada:secret')}`,
    });
  });

  test('a role is assumed in the witness Region, or in a member Region if the witness Region is down', async () => {
    const aws = await fakeAws(({ host }) => (host.startsWith(`sts.${config.witness}`) ? [503, ''] : undefined));
    expect(await runGdfAgainst(aws, `${pause} --profile role`, { files })).toMatchObject({ status: 0, err: '' });
    const asked = aws.calls.filter(({ action }) => action === 'AssumeRole').map(({ host }) => host.split('.')[1]);
    expect([...new Set(asked)]).toEqual([config.witness, 'us-west-2']);
  });

  test('an unknown profile is rejected, without falling back to other credentials', async () => {
    const { status, err } = await runGdfAgainst(await fakeAws(), `${pause} --profile sesion`, {
      files,
      environment: keys,
    });
    expect({ status, err }).toEqual({ status: 2, err: "gdf: unknown profile 'sesion': did you mean session?\n" });
  });
});

describe('the account', () => {
  test.each([pause, 'status'])(
    'gdf %s rejects credentials that any one STS endpoint reports as belonging to another account',
    async (command) => {
      const aws = await fakeAws(({ host, action }) =>
        host.startsWith('sts.us-east-1') ? result(action, '<Account>444455556666</Account>') : [503, ''],
      );
      expect(await runGdfAgainst(aws, command, { environment: keys })).toEqual({
        status: 2,
        out: '',
        err: 'gdf: the credentials are for account 444455556666, but the configuration is for 111122223333: use a different --profile or --config\n',
      });
      expect(aws.calls.filter(({ action }) => action !== 'GetCallerIdentity')).toEqual([]);
    },
  );

  test('an STS failure in every Region does not block gdf, which reports what it could not verify', async () => {
    const aws = await fakeAws(({ host }) => (host.startsWith('sts.') ? [503, ''] : undefined));
    const { status, err } = await runGdfAgainst(aws, pause, { environment: keys });
    expect({ status, err }).toEqual({
      status: 0,
      err: expect.stringMatching(/^Could not verify .* account 111122223333/),
    });
  });
});

test('gdf status reports a policy that denies its calls below the table, once per action', async () => {
  const message =
    'User: ada is not authorized to perform: ssm:GetParameters with an explicit deny in a service control policy';
  const denial = JSON.stringify({ __type: 'AccessDeniedException', message });
  const aws = await fakeAws(({ host }) => (host.startsWith('ssm.us-east-1') ? [400, denial] : undefined));
  const { out, err } = await runGdfAgainst(aws, 'status', { environment: keys });
  expect(out).toMatch(/us-east-1 could not be read: access denied/);
  expect(out).not.toContain('--timeout');
  expect(err).toMatch(/^access is denied in us-east-1: an explicit deny in a service control policy forbids .*\n$/);
});

test('gdf status --watch exits quietly when its reader closes the pipe', async () => {
  const ended = await runGdfAgainst(await fakeAws(), 'status --watch', { environment: keys }, ({ stdout }) => {
    stdout?.push(null);
    stdout?.once('end', () => stdout.destroy());
  });
  expect(ended).toMatchObject({ status: 141, err: expect.not.stringContaining('EPIPE') });
});

describe('an endpoint', () => {
  test("in the named profile is used and printed, and the default profile's is not", async () => {
    const [aws, usual, named] = [await fakeAws(), await fakeAws(), await fakeAws()];
    const profiles = `[default]\nendpoint_url = ${usual.url}\n[profile local]\nendpoint_url = ${named.url}\naws_access_key_id = k\naws_secret_access_key = s`;
    const { err } = await runGdfAgainst(aws, `${pause} --profile local`, { files: { config: profiles } });
    expect(err).toBe(`All calls go to ${named.url}, as set by endpoint_url in the profile.\n`);
    expect([aws, usual, named].map(({ writes }) => writes().length)).toEqual([0, 0, 2]);
  });

  test('for one service is used and printed', async () => {
    const [aws, other] = [await fakeAws(), await fakeAws()];
    const { err } = await runGdfAgainst(aws, pause, { environment: { ...keys, AWS_ENDPOINT_URL_SSM: other.url } });
    expect(err).toBe(`Calls to SSM go to ${other.url}, as set by AWS_ENDPOINT_URL_SSM.\n`);
    expect(other.writes()).toHaveLength(2);
  });

  test.each(['AWS_ENDPOINT_URL_SSM', 'AWS_IGNORE_CONFIGURED_ENDPOINT_URLS'])(
    'from --sandbox takes precedence over %s',
    async (name) => {
      const setup = JSON.stringify({ config, written: '' });
      const aws = await fakeAws();
      const sandbox = await fakeAws(({ action }) => (action === simulatedConfigPath ? [200, setup] : undefined));
      const environment = { [name]: name.endsWith('SSM') ? aws.url : 'true' };
      await runGdfAgainst(aws, `${pause} --sandbox --port ${sandbox.plainPort}`, { environment });
      expect([aws.calls.length, sandbox.writes().length]).toEqual([0, 2]);
    },
  );
});

describe('the network', () => {
  test("a host in NO_PROXY is called directly, using the profile's ca_bundle", async () => {
    const aws = await fakeAws();
    const proxy = await fakeProxy(aws);
    const environment = { ...keys, AWS_CA_BUNDLE: '', https_proxy: proxy.address, NO_PROXY: 'us-east-1.amazonaws.com' };
    const { status } = await runGdfAgainst(aws, pause, {
      environment,
      files: { config: `[default]\nca_bundle = ${caFile}` },
    });
    expect(status).toBe(0);
    expect(proxy.tunnels.map(({ to }) => to).join()).toMatch(/^(?!.*us-east-1).*ssm\.us-west-2/);
  });

  test.each<[noProxy: string, isDirect: boolean]>([
    ['*', true],
    ['localhost, .AmazonAWS.com', true],
    ['ssm.us-east-1.amazonaws.com:443', true],
    ['amazonaws.com:8443', false],
    ['aws.com', false],
    [',', false],
  ])('NO_PROXY="%s" exempts a host as in the AWS CLI: %s', (NO_PROXY, isDirect) => {
    const proxy = parseProxySetting({ HTTPS_PROXY: 'proxy:3128', NO_PROXY });
    expect(proxy && shouldBypassProxy(proxy, { host: 'ssm.us-east-1.amazonaws.com', port: 443 })).toBe(isDirect);
  });

  test('a request gets its tunnel only after the TLS handshake, because Node rejects a socket with unread bytes', async () => {
    const proxy = parseProxySetting({ HTTPS_PROXY: (await fakeProxy(await fakeAws())).address });
    const secureContext = createSecureContext({ ca: readFileSync(caFile) });
    const agent = createTransport({ proxy, secureContext }, 0)(deadlines.here).httpsAgent as Agent;
    const [socket] = await once(
      get('https://ssm.us-east-1.amazonaws.com', { agent }).on('error', () => {}),
      'socket',
    );
    expect(socket.authorized).toBe(true);
    agent.destroy();
  });

  test('an untrusted certificate is reported in the same words with and without a proxy', async () => {
    const aws = await fakeAws();
    const run = (more = {}) => runGdfAgainst(aws, pause, { environment: { ...keys, AWS_CA_BUNDLE: '', ...more } });
    const [direct, proxied] = await Promise.all([run(), run({ HTTPS_PROXY: (await fakeProxy(aws)).address })]);
    expect(direct.err).toContain('certificate');
    expect(proxied).toEqual(direct);
  });

  test('a proxy that rejects the call is reported without its password, and the user is not told to sign in again', async () => {
    const aws = await fakeAws();
    const { address } = await fakeProxy(aws, 407);
    const environment = { HTTPS_PROXY: `http://ada:secret@${address}` };
    const { err } = await runGdfAgainst(aws, `${pause} --profile legacy`, { files, environment });
    expect(err).toBe(`gdf: the proxy ${address} requires authentication (407): check HTTPS_PROXY and NO_PROXY\n`);
  });

  test.each([
    ['', /^gdf: the server's certificate is not trusted .* AWS_CA_BUNDLE\n$/],
    ['/no/such.pem', /^gdf: AWS_CA_BUNDLE: \/no\/such.pem cannot be read .*\n$/],
  ])('with AWS_CA_BUNDLE="%s", a one-line error mentions that variable', async (AWS_CA_BUNDLE, line) => {
    const { status, err } = await runGdfAgainst(await fakeAws(), 'status --profile legacy', {
      files,
      environment: { AWS_CA_BUNDLE },
    });
    expect({ status, err }).toEqual({ status: 2, err: expect.stringMatching(line) });
  });

  test("--timeout sets the response timeout, including for STS, and extends the SDK's timeouts", async () => {
    const silent = await fakeAws(() => new Promise(() => {}));
    const { out, err } = await runGdfAgainst(silent, 'status sessions --timeout 0.1', { environment: keys });
    expect(err).toMatch(/STS did not respond within 0.1 s\n.*--timeout/);
    expect(out).toContain('gdf status sessions --timeout 30');
    expect(createTransport({}, 9000)(deadlines.there)).toMatchObject({ connectionTimeout: 9000, requestTimeout: 9000 });
  });
});
