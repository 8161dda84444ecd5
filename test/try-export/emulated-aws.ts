import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type IncomingMessage, request } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { buffer } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';
import config from '../../failover.config.ts';
import { freePort } from '../../sandbox/world/datastores.ts';

interface Call {
  readonly region: string;
  readonly url: URL;
  /** Empty for a REST API, such as S3. */
  readonly action: string;
}

/** An empty account in MiniStack, behind a proxy that can deny calls. */
export interface EmulatedAws {
  /** The environment variables that send all of a program's calls to the emulator. */
  readonly env: Readonly<Record<string, string>>;
  /** Denies matching calls while `work` runs. Returns the number of denied calls. */
  readonly denying: (matches: (call: Call) => boolean, work: () => Promise<unknown>) => Promise<number>;
  readonly stop: () => Promise<void>;
}

export const emulateAws = async (tools: string, folder: string): Promise<EmulatedAws> => {
  const emulator = await startEmulator(tools, folder);
  let denies = (_: Call): boolean => false;
  let denied = 0;
  const proxy = createServer(async (incoming, outgoing) => {
    const [, , region = ''] = incoming.headers.authorization?.split('/') ?? [];
    const url = new URL(incoming.url ?? '', `http://${incoming.headers.host}`);
    try {
      const body = await buffer(incoming);
      const target = incoming.headers['x-amz-target'];
      const action = target ? `${target}`.replace(/.*\./, '') : (/(?:^|&)Action=(\w+)/.exec(`${body}`)?.[1] ?? '');
      if (denies({ region, url, action })) {
        denied += 1;
        outgoing.writeHead(403).end('<ErrorResponse><Error><Code>AccessDenied</Code></Error></ErrorResponse>');
        return;
      }
      const { answer, content } = await forward(emulator.port, { incoming, url, body });
      outgoing.writeHead(answer.statusCode ?? 502, answer.headers).end(content);
    } catch {
      outgoing.destroy();
    }
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  return {
    env: variablesFor((proxy.address() as AddressInfo).port),
    denying: async (matches, work) => {
      [denies, denied] = [matches, 0];
      await work();
      denies = () => false;
      return denied;
    },
    stop: async () => {
      proxy.close().closeAllConnections();
      await emulator.stop();
    },
  };
};

export const variablesFor = (port: number): EmulatedAws['env'] => ({
  AWS_ACCESS_KEY_ID: 'emulated',
  AWS_SECRET_ACCESS_KEY: 'emulated',
  AWS_EC2_METADATA_DISABLED: 'true',
  AWS_ENDPOINT_URL: `http://127.0.0.1:${port}`,
  // The provider prefixes this host with the account id. With a proxy, that name does not need to resolve.
  AWS_ENDPOINT_URL_S3_CONTROL: `http://localhost:${port}`,
  HTTP_PROXY: `http://127.0.0.1:${port}`,
  // The proxy does not open tunnels, so a program that ignores the endpoint fails.
  HTTPS_PROXY: `http://127.0.0.1:${port}`,
});

const startEmulator = async (tools: string, folder: string) => {
  const port = await freePort();
  const child = spawn(
    path.join(tools, 'emulator/bin/python'),
    [path.join(import.meta.dirname, 'emulator.py'), String(port), config.account],
    { env: { HOME: folder, TMPDIR: folder }, stdio: ['pipe', 'ignore', 'ignore'] },
  );
  const ended = once(child, 'exit');
  while (!(await fetch(`http://127.0.0.1:${port}/_ministack/health`).catch(() => false))) {
    if (child.exitCode !== null) throw new Error(`the emulator did not start: run ${child.spawnargs.join(' ')}`);
    await setTimeout(200);
  }
  return {
    port,
    stop: async () => {
      child.stdin.end();
      await ended;
    },
  };
};

/** Delays describing a stack until it has settled, because the AWS CLI would wait 30 s before polling again. */
const forward = async (
  port: number,
  call: { readonly incoming: IncomingMessage; readonly url: URL; readonly body: Buffer },
): Promise<{ readonly answer: IncomingMessage; readonly content: Buffer }> => {
  const { method, headers } = call.incoming;
  const sent = request({ host: '127.0.0.1', port, method, headers, path: call.url.pathname + call.url.search });
  const [answer] = await once(sent.end(call.body), 'response');
  const content = await buffer(answer);
  if (!/<DescribeStacksResult>.*<StackStatus>(?!REVIEW)\w+_IN_PROGRESS/s.test(String(content)))
    return { answer, content };
  await setTimeout(200);
  return forward(port, call);
};
