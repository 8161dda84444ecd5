// The namespace's init process. Its argument is a JSON list of frameworks. Everything that it starts is killed when it
// exits.
import { appendFileSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { startProxy } from '../../../sandbox/proxy.ts';
import { RedisServerUnusable } from '../../../sandbox/redis/server.ts';
import { SandboxError } from '../../../sandbox/world/options.ts';
import { run } from '../../clients/toolchain.ts';
import { printTable } from '../../table.ts';
import { Application, logFolder } from './application.ts';
import type { Framework } from './catalogue.ts';
import { type Datastore, primaryName, startDatastore } from './datastore.ts';
import { buildApplicationRow, legend } from './judge.ts';
import { password, port } from './member.ts';
import {
  type FrameworkPhase,
  simulateBusyPrimary,
  simulateFailoverPhase,
  simulateShortOutage,
  simulateSwitchoverPhase,
} from './phases.ts';

const simulated = `Each application gets a REDIS_URL and writes up to five times a second (RQ once). All use default settings, but
socket.io-warn runs with Node's --unhandled-rejections=warn. The servers, TLS, the password, replication, HAProxy and the
dropped packets are real. AWS and the workflow are simulated: the benchmark changes the roles, key and name. Loopback has
almost no replication lag. The name changes immediately, with a TTL of 5 s. The certificate covers that name, which
ElastiCache's does not.`;

const measure = async (frameworks: readonly Framework[]): Promise<void> => {
  rmSync(logFolder, { recursive: true, force: true });
  mkdirSync(logFolder, { recursive: true });
  const datastore = await startDatastore();
  const proxyPort = await startProxyFor(datastore);
  writeFileSync('ca.pem', datastore.ca);
  for (const { setUp } of frameworks) if (setUp) await run(setUp, { cwd: process.cwd() });
  const urls = {
    name: `rediss://:${password}@${primaryName}:${port}`,
    proxy: `redis://:${password}@127.0.0.1:${proxyPort}`,
  };
  const start = (mode: keyof typeof urls, firstDatabase: number): readonly Application[] =>
    frameworks.map((each, index) => new Application(each, { mode, url: urls[mode], database: firstDatabase + index }));
  const byName = start('name', 0);
  const proxied = start('proxy', byName.length);
  await untilWorking([...byName, ...proxied]);
  for (const runPhase of [simulateBusyPrimary, simulateShortOutage, simulateFailoverPhase])
    await report(await runPhase(datastore), [...byName, ...proxied]);
  for (const application of byName) application.stop();
  await report(await simulateSwitchoverPhase(datastore), proxied);
  console.log(`\n${legend}\n\n${simulated}\n\nThe logs are in ${logFolder}.`);
};

const startProxyFor = async ({ east, west, ca, nameserver }: Datastore): Promise<number> => {
  const members = [east, west].map(({ region, host }) => ({ region, host, port }));
  const plan = { datastore: 'sessions', members, tls: true, ca, nameserver };
  const proxy = await startProxy(plan, { CACHE_PASSWORD: password });
  process.once('exit', () => writeFileSync(path.join(logFolder, 'haproxy.log'), proxy.log()));
  return proxy.port;
};

const untilWorking = async (applications: readonly Application[]): Promise<void> => {
  const deadline = Date.now() + 120_000;
  for (const application of applications)
    while (!application.isWorking) {
      if (application.takeExits().length > 0 || Date.now() > deadline)
        throw new SandboxError(
          `${application.framework.name} did not start via ${application.route.mode}: see ${logFolder}`,
        );
      await wait(100);
    }
  // Let the workers catch up on the jobs that were queued during startup.
  await wait(5000);
};

const report = async (act: FrameworkPhase, applications: readonly Application[]): Promise<void> => {
  appendFileSync(
    path.join(logFolder, 'story.log'),
    `${new Date(act.recoveredAt).toISOString()} ${act.title}: second 0\n`,
  );
  const rows = await Promise.all(applications.map((application) => buildApplicationRow(application, act)));
  printTable(`${act.title}, with unmodified applications`, rows, [act.description]);
};

try {
  if (process.pid !== 1) throw new SandboxError('this program needs its own namespace: run `npm run bench -- proxy`');
  await measure(JSON.parse(process.argv[2] ?? '[]'));
  process.exit(0);
} catch (error) {
  console.error(error instanceof SandboxError || error instanceof RedisServerUnusable ? error.message : error);
  process.exit(2);
}
