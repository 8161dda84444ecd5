import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type IncomingMessage, request } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { buffer } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';
import config from '../../failover.config.ts';
import { parseCredentialScope } from '../../sandbox/aws/front/request.ts';
import { toBytes, type WireRequest, type WireResponse } from '../../sandbox/aws/protocols/wire.ts';
import { freePort } from '../../sandbox/world/datastores.ts';

export interface Call extends WireRequest {
  readonly region: string;
  readonly service: string;
  readonly url: URL;
  /** Empty for a REST API, such as S3. */
  readonly action: string;
}

/** What the emulator needs to run functions and enforce IAM. */
export interface FunctionRuntime {
  /** The emulator's own port, for calls that bypass the proxy. */
  readonly port: number;
  /** The module that confines each function to loopback. */
  readonly preload: URL;
  /** Further variables for the functions. */
  readonly env: Readonly<Record<string, string>>;
  /** Handles a call, usually with `forward`. Without a response, the caller waits until it gives up. */
  readonly handle: (call: Call) => Promise<WireResponse | undefined>;
}

/** An empty account in MiniStack, behind a proxy that can deny calls. */
export interface EmulatedAws {
  /** The environment variables that send all of a program's calls to the emulator. */
  readonly env: Readonly<Record<string, string>>;
  /** Denies matching calls while `work` runs. Returns the number of denied calls. */
  readonly denying: (matches: (call: Call) => boolean, work: () => Promise<unknown>) => Promise<number>;
  readonly stop: () => Promise<void>;
}

/** The folder of the installed programs, and a scenario's temporary folder. */
export interface Place {
  readonly tools: string;
  readonly folder: string;
}

export const rootCredentials = { accessKeyId: 'emulated', secretAccessKey: 'emulated' } as const;

const accessDenied: WireResponse = {
  status: 403,
  headers: {},
  body: toBytes('<ErrorResponse><Error><Code>AccessDenied</Code></Error></ErrorResponse>'),
};

/** Without a runtime, no function runs and no permission is checked. */
export const emulateAws = async (place: Place, runtime?: FunctionRuntime): Promise<EmulatedAws> => {
  const emulatorPort = runtime?.port ?? (await freePort());
  let denies = (_: Call): boolean => false;
  let denied = 0;
  const respond = async (call: Call): Promise<WireResponse | undefined> => {
    if (!denies(call)) return runtime ? runtime.handle(call) : forward(emulatorPort, call);
    denied += 1;
    return accessDenied;
  };
  const proxy = createServer(async (incoming, outgoing) => {
    try {
      const response = await respond(await readCall(incoming));
      if (response) outgoing.writeHead(response.status, response.headers).end(response.body);
    } catch {
      outgoing.destroy();
    }
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  const env = variablesFor((proxy.address() as AddressInfo).port);
  const stopEmulator = await startEmulator(place, { port: emulatorPort, env, runtime });
  return {
    env,
    denying: async (matches, work) => {
      [denies, denied] = [matches, 0];
      await work();
      denies = () => false;
      return denied;
    },
    stop: async () => {
      proxy.close().closeAllConnections();
      await stopEmulator();
    },
  };
};

export const variablesFor = (port: number): EmulatedAws['env'] => ({
  AWS_ACCESS_KEY_ID: rootCredentials.accessKeyId,
  AWS_SECRET_ACCESS_KEY: rootCredentials.secretAccessKey,
  AWS_EC2_METADATA_DISABLED: 'true',
  AWS_ENDPOINT_URL: `http://127.0.0.1:${port}`,
  // The provider prefixes this host with the account id. With a proxy, that name does not need to resolve.
  AWS_ENDPOINT_URL_S3_CONTROL: `http://localhost:${port}`,
  HTTP_PROXY: `http://127.0.0.1:${port}`,
  // The proxy does not open tunnels, so a program that ignores the endpoint fails.
  HTTPS_PROXY: `http://127.0.0.1:${port}`,
});

/** The emulator and its functions inherit no variables, so they cannot find real credentials. */
const startEmulator = async (
  { tools, folder }: Place,
  { port, env, runtime }: { port: number; env: EmulatedAws['env']; runtime: FunctionRuntime | undefined },
): Promise<() => Promise<void>> => {
  const script = path.join(import.meta.dirname, 'emulator.py');
  const forFunctions = runtime && { ...env, ...runtime.env, PATH: path.dirname(process.execPath) };
  const child = spawn(
    path.join(tools, 'emulator/bin/python'),
    [script, String(port), config.account, ...(runtime ? [runtime.preload.href] : [])],
    { env: { ...forFunctions, HOME: folder, TMPDIR: folder }, stdio: ['pipe', 'ignore', 'ignore'] },
  );
  const ended = once(child, 'exit');
  while (!(await fetch(`http://127.0.0.1:${port}/_ministack/health`).catch(() => false))) {
    if (child.exitCode !== null) throw new Error(`the emulator did not start: run ${child.spawnargs.join(' ')}`);
    await setTimeout(200);
  }
  return async () => {
    child.stdin.end();
    await ended;
  };
};

const readCall = async (incoming: IncomingMessage): Promise<Call> => {
  const url = new URL(incoming.url ?? '', `http://${incoming.headers.host}`);
  const [body, headers] = [await buffer(incoming), incoming.headers as Call['headers']];
  const wire = { method: incoming.method ?? 'GET', path: url.pathname + url.search, headers, body };
  const { region = '', service = '' } = parseCredentialScope(wire) ?? {};
  const action = headers['x-amz-target']?.replace(/.*\./, '') ?? /(?:^|&)Action=(\w+)/.exec(`${body}`)?.[1] ?? '';
  return { ...wire, url, region, service, action };
};

/** Delays describing a stack until it has settled, because the AWS CLI would wait 30 s before polling again. */
export const forward = async (port: number, call: Call): Promise<WireResponse> => {
  // The SDK uses TLS in AWS, and our topics, queues and buckets deny any call without it.
  // https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_policies_condition-keys.html#condition-keys-securetransport
  const headers = { ...call.headers, 'x-forwarded-proto': 'https' };
  const sent = request({ host: '127.0.0.1', port, method: call.method, headers, path: call.path });
  const [answer] = await once(sent.end(call.body), 'response');
  const body = await buffer(answer);
  if (!/<DescribeStacksResult>.*<StackStatus>(?!REVIEW)\w+_IN_PROGRESS/s.test(String(body)))
    return { status: answer.statusCode, headers: answer.headers, body };
  await setTimeout(200);
  return forward(port, call);
};
