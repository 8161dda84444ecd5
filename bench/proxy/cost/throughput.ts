import path from 'node:path';
import { configFile } from '../../../cli/setup/proxy/plan.ts';
import { startHaproxy } from '../../../sandbox/proxy.ts';
import { findProgram } from '../../../sandbox/redis/server.ts';
import { run } from '../../clients/toolchain.ts';
import { adminCredentials } from '../../production/servers.ts';
import { median, printTable, type Row } from '../../table.ts';
import type { Pair } from './pair.ts';

const rounds = 11;
const loads: Readonly<Record<string, string>> = {
  '1 client': '-c 1 -n 10000',
  '50 clients': '-c 50 -n 100000',
  '50 clients, pipelines of 16': '-c 50 -P 16 -n 600000',
};

const routes = ['direct', 'unsteered', 'proxy', 'socket'] as const;
type Route = (typeof routes)[number];

/** Compares the proxy with a direct TLS connection and with an HAProxy that only forwards traffic. */
export const throughput = async (pair: Pair): Promise<void> => {
  const { east, proxy, caFile, version, cleanup } = pair;
  const [tool] = ['valkey-benchmark', 'redis-benchmark'].flatMap(
    (name) => findProgram(name, process.env.PATH ?? '') ?? [],
  );
  if (!tool) return console.log('\nThroughput is skipped because redis-benchmark is not on the PATH.');
  const unsteered = await startHaproxy(new Map([[configFile, unsteeredConfig(pair)]]));
  cleanup.add(unsteered.stop);
  const socket = path.join(path.dirname(caFile), 'proxy.sock');
  await pair.startAnother({ PROXY_LISTEN: socket });
  const targets: Readonly<Record<Route, readonly string[]>> = {
    direct: ['-p', `${east.port}`, '--tls', '--cacert', caFile],
    unsteered: ['-p', `${unsteered.port}`],
    proxy: ['-p', `${proxy.port}`],
    socket: ['-s', socket],
  };
  const rows: Row[] = [];
  for (const [load, flags] of Object.entries(loads)) {
    const common = `-h 127.0.0.1 --user ${adminCredentials.username} -a ${adminCredentials.password} -t set -d 100 --csv ${flags}`;
    const measureRate = async (route: Route): Promise<number> =>
      Number(/^"SET","([\d.]+)"/m.exec(await run([tool, ...targets[route], ...common.split(' ')]))?.[1]);
    rows.push({ load, ...(await compare(measureRate)) });
  }
  printTable(`Throughput of ${version}`, rows, [
    `SET of 100 bytes. Medians of ${rounds} rounds; each ratio compares runs from the same round. Client, proxy and server share\nthis machine's cores, with no network between them.`,
  ]);
};

const compare = async (measureRate: (route: Route) => Promise<number>): Promise<Row> => {
  const rates: Record<Route, number>[] = [];
  for (let round = 0; round < rounds; round += 1) {
    const rate = { direct: 0, unsteered: 0, proxy: 0, socket: 0 };
    for (const route of round % 2 === 0 ? routes : routes.toReversed()) rate[route] = await measureRate(route);
    rates.push(rate);
  }
  return {
    'direct TLS, per second': Math.round(median(rates.map(({ direct }) => direct))),
    'proxy, per second': Math.round(median(rates.map(({ proxy }) => proxy))),
    'share of direct': median(rates.map(({ proxy, direct }) => proxy / direct)).toFixed(2),
    'over a Unix socket': median(rates.map(({ socket, direct }) => socket / direct)).toFixed(2),
    'share of HAProxy without steering': median(rates.map(({ proxy, unsteered }) => proxy / unsteered)).toFixed(2),
  };
};

const unsteeredConfig = ({ east, caFile }: Pair): string => `global
  nbthread 1
  maxconn 400
defaults
  timeout connect 2s
  timeout client 1h
  timeout server 1h
frontend status
  mode http
  bind "$PROXY_STATUS"
  http-request return status 200
listen cache
  bind "$PROXY_LISTEN"
  server cache ${east.ip}:${east.port} ssl verify required ca-file "${caFile}"
`;
