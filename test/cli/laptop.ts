import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer as createPlainServer, type RequestListener, type Server } from 'node:http';
import { createServer } from 'node:https';
import { type AddressInfo, connect } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import config from '../../failover.config.ts';
import { parseJson } from '../../functions/contract/parse-json.ts';
import { issueCertificate } from '../../sandbox/redis/certificates.ts';
import { runGdf } from './run-gdf.ts';

/** A request received by the fake AWS. `key` is the access key that signed it. */
interface Call {
  readonly host: string;
  readonly action: string;
  readonly key: string | undefined;
  readonly body: string;
}

/** The status and body of a response. Undefined falls back to the default responses. */
export type Answer = readonly [status: number, body: string] | undefined;
type Responder = (call: Call) => Answer | Promise<Answer>;

export const ssoRegion = 'eu-central-1';
export const keys = { AWS_ACCESS_KEY_ID: 'static', AWS_SECRET_ACCESS_KEY: 'secret' };

const folder = mkdtempSync(path.join(tmpdir(), 'gdf-laptop-'));
const domains = [...config.regions, config.witness, ssoRegion].flatMap((region) => [region, `sso.${region}`]);
const certificate = issueCertificate(
  ['route53.amazonaws.com', ...domains.map((domain) => `*.${domain}.amazonaws.com`)],
  folder,
);
export const { caFile } = certificate;

const servers: Server[] = [];
/** Test files share this module, so each of them must pass this to `afterAll`. */
export const cleanUp = (): void => {
  for (const server of servers.splice(0)) server.close().closeAllConnections();
  rmSync(folder, { recursive: true, force: true });
};

/** The certificate files. `cleanUp` may have deleted them after an earlier test file. */
const issued = readdirSync(folder).map(
  (name) => [path.join(folder, name), readFileSync(path.join(folder, name))] as const,
);
const restoreFolder = (): void => {
  mkdirSync(folder, { recursive: true });
  for (const [name, content] of issued) writeFileSync(name, content);
};

const listening = async (server: Server): Promise<number> => {
  servers.push(server);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return (server.address() as AddressInfo).port;
};

export const result = (action: string, content: string): Answer => [
  200,
  `<${action}Response><${action}Result>${content}</${action}Result></${action}Response>`,
];

/**
 * Simulates as much of STS, IAM Identity Center, Lambda and Parameter Store as `gdf pause` needs. Each key is named after its
 * issuer.
 */
const defaultResponses = (): Responder => {
  let Value: string | undefined;
  const expiration = Date.now() + 3_600_000;
  return ({ host, action, key, body }) => {
    if (action === 'GetCallerIdentity') return result(action, `<Account>${config.account}</Account>`);
    if (action.startsWith('AssumeRole'))
      return result(
        action,
        `<Credentials><AccessKeyId>role-of-${key ?? 'web'}</AccessKeyId><SecretAccessKey>s</SecretAccessKey><SessionToken>t</SessionToken><Expiration>${new Date(expiration).toISOString()}</Expiration></Credentials>`,
      );
    if (/^(portal\.sso|oidc)\./.test(host) && !host.includes(ssoRegion))
      return [401, '{"__type":"UnauthorizedException","message":"Session token not found or invalid"}'];
    if (action === '/token') return [200, '{"accessToken":"renewed","expiresIn":3600}'];
    const roleCredentials = { accessKeyId: 'sso', secretAccessKey: 's', sessionToken: 't', expiration };
    if (action === '/federation/credentials') return [200, JSON.stringify({ roleCredentials })];
    if (action.endsWith('/configuration')) return [200, '{"Environment":{"Variables":{"JOURNAL_TABLE":"journal"}}}'];
    const request = Object(parseJson(body));
    Value = request.Value ?? Value;
    const Parameters = [{ Name: request.Names?.[0], Type: 'String', Version: 1, Value }];
    return [200, JSON.stringify({ Version: 1, Parameters })];
  };
};

/** A fake AWS on this machine, served with TLS under the real host names and without TLS at `url`. */
export const fakeAws = async (special: Responder = () => undefined) => {
  if (servers.length === 0) restoreFolder();
  const calls: Call[] = [];
  const usual = defaultResponses();
  const listener: RequestListener = async (request, response) => {
    const { headers, url = '' } = request;
    const body = await text(request);
    const named = headers['x-amz-target']?.toString().split('.')[1] ?? new URLSearchParams(body).get('Action');
    const key = /Credential=([^/]+)/.exec(headers.authorization ?? '')?.[1];
    const call = { host: headers.host ?? '', action: named ?? url.replace(/\?.*/, ''), key, body };
    calls.push(call);
    const [status, answer] = (await special(call)) ?? (await usual(call)) ?? [];
    response.writeHead(status ?? 500).end(answer);
  };
  const port = await listening(createServer(certificate, listener));
  const plainPort = await listening(createPlainServer(listener));
  const writes = () => calls.filter(({ action }) => action === 'PutParameter');
  return { port, plainPort, url: `http://127.0.0.1:${plainPort}`, calls, writes };
};
type FakeAws = Awaited<ReturnType<typeof fakeAws>>;

/** A proxy that routes every tunnel to the fake AWS, or rejects it with a status code. */
export const fakeProxy = async (aws: FakeAws, refusal?: number) => {
  const tunnels: { readonly to: string | undefined; readonly login: string | undefined }[] = [];
  const server = createPlainServer().on('connect', ({ url, headers }, client) => {
    tunnels.push({ to: url, login: headers['proxy-authorization'] });
    client.on('error', () => {}).write(`HTTP/1.1 ${refusal ?? 200} Whatever\r\n\r\n`);
    if (refusal) client.end();
    else client.pipe(connect(aws.port, '127.0.0.1').on('error', () => {})).pipe(client);
  });
  return { address: `127.0.0.1:${await listening(server)}`, tunnels };
};

interface Laptop {
  readonly environment?: Readonly<Record<string, string | undefined>>;
  /** The contents of ~/.aws, by path. */
  readonly files?: Readonly<Record<string, string>>;
}

/**
 * Runs gdf with its own home folder and with every host name resolving to the fake AWS, whose certificate it trusts by
 * default.
 */
export const runGdfAgainst = (
  aws: FakeAws,
  command: string,
  { environment, files = {} }: Laptop = {},
  started?: Parameters<typeof runGdf>[2],
) => {
  const HOME = mkdtempSync(path.join(folder, 'home-'));
  mkdirSync(path.join(HOME, '.aws/sso/cache'), { recursive: true });
  for (const [name, content] of Object.entries(files)) writeFileSync(path.join(HOME, '.aws', name), content);
  return runGdf(
    command.split(' '),
    {
      HOME,
      AWS_CONFIG_FILE: path.join(HOME, '.aws/config'),
      AWS_CA_BUNDLE: caFile,
      NODE_OPTIONS: `--import=${JSON.stringify(path.join(import.meta.dirname, 'stay-on-loopback.ts'))}`,
      FAKE_AWS_PORT: String(aws.port),
      // Tests must not depend on the speed of this machine.
      GDF_TIMEOUT: '60',
      ...environment,
    },
    started,
  );
};
