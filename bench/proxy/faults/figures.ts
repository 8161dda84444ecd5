import { setTimeout as wait } from 'node:timers/promises';
import { SandboxError } from '../../../sandbox/world/options.ts';
import { largest, median, printTable, type Row } from '../../table.ts';
import type { Client, ClientSpec } from './client.ts';
import { formatSecondsFromMs, untilWorking } from './episodes.ts';
import { failOver, stall } from './faults.ts';
import type { ConnectionMode, Role } from './history.ts';
import { type Stage, withFaultStage, within } from './stage.ts';

interface Table {
  readonly title: string;
  readonly rows: readonly Row[];
  readonly note: string;
}

const modes: readonly ConnectionMode[] = ['proxy', 'direct'];

/** Resolves once the primary has responded to every client. */
const startWorkingClients = async (stage: Stage, spec: ClientSpec, count = 1): Promise<readonly Client[]> => {
  const clients = stage.admit(spec, count);
  if (await untilWorking(stage, { clients, since: 0 })) return clients;
  throw new SandboxError(
    `a ${spec.role} did not get a response before any fault was injected. The proxy's log:\n${stage.proxy.log()}`,
  );
};

const busy = (): Promise<Table> =>
  withFaultStage({}, async (stage) => {
    const kinds: Readonly<Record<string, Role>> = { idle: 'visitor', subscribed: 'subscriber', writing: 'writer' };
    const groups = new Map<string, Client[]>();
    const add = (kind: string, clients: readonly Client[]) =>
      groups.set(kind, [...(groups.get(kind) ?? []), ...clients]);
    for (const [kind, role] of Object.entries(kinds))
      for (const mode of modes) add(kind, await startWorkingClients(stage, { role, mode }, 10));
    const stalled = stall(stage, { node: stage.primary, ms: 30_000 });
    for (let second = 0; second < 30; second += 3) {
      for (const mode of modes) add('opened during the stall', stage.admit({ role: 'visitor', mode }));
      await wait(3000);
    }
    await stalled;
    await wait(10_000);
    const ended = new Set(stage.connections.filter(({ endedAt }) => endedAt).map(({ client }) => client));
    const share = (clients: readonly Client[], mode: ConnectionMode): string => {
      const all = clients.filter((client) => client.way === mode);
      return `${all.filter(({ name, isAnswered }) => ended.has(name) || !isAnswered).length} of ${all.length}`;
    };
    const rows = [...groups].map(([connections, clients]) => ({
      connections,
      'ended, through the proxy': share(clients, 'proxy'),
      'ended, direct': share(clients, 'direct'),
    }));
    const note = 'Without PROXY_STALE_READS. A connection that has no response 10 s after the stall counts as ended.';
    return { title: 'The primary is busy for 30 s, without a failover', rows, note };
  });

const files = (): Promise<Table> =>
  withFaultStage({ maxFiles: 1024 }, async (stage) => {
    const [old, newPrimary] = [stage.primary, stage.standby()];
    for (let batch = 0; batch < 12; batch += 1) {
      const clients = stage.admit({ role: 'writer', mode: 'proxy', pauseMs: 1000 }, 50);
      await within(3000, () => clients.every(({ isAnswered }) => isAnswered));
    }
    const served = stage.clients.filter(({ isAnswered }) => isAnswered).length;
    // Each time, a waiting client can take the file descriptors that a health check was using.
    for (let cut = 0; cut < 12; cut += 1) {
      await stage.standby(cut % 2).control.call('CLIENT', 'KILL', 'USER', 'proxy');
      await wait(700);
    }
    await stage.promote(newPrimary);
    const from = (await stage.announce()) + 2000;
    await wait(12_000);
    const writesOn = (ip: string): number =>
      stage.calls.filter(({ write, node, at }) => write && node === ip && at >= from).length;
    const row = {
      clients: stage.clients.length,
      served,
      'writes on the old primary': writesOn(old.ip),
      'writes on the new primary': writesOn(newPrimary.ip),
    };
    const note = `Each client writes once a second. The replicas close the health check connections, and then the key changes. The
old primary stays a master. Writes are counted for 10 s, starting 2 s after the key changes.`;
    return { title: 'A failover with 1,024 file descriptors and too many clients', rows: [row], note };
  });

/** Measures one row without the setting and one with it, concurrently. */
const withAndWithout = (measure: (stage: Stage) => Promise<Row>): Promise<readonly Row[]> =>
  Promise.all(
    [false, true].map(async (staleReads) => ({
      PROXY_STALE_READS: String(staleReads),
      ...(await withFaultStage({ staleReads }, measure)),
    })),
  );

const outage = async (): Promise<Table> => ({
  title: 'A three-minute outage that ends with a failover',
  rows: await withAndWithout(async (stage) => {
    const clients = await startWorkingClients(stage, { role: 'reader', mode: 'proxy' });
    const { to } = await failOver(stage, {
      newPrimary: stage.standby(),
      lostMs: 179_000,
      unannouncedMs: 1000,
      downtimeMs: 0,
    });
    await untilWorking(stage, { clients, since: to });
    const times = [...stage.calls.filter(({ error }) => !error).map(({ at }) => at), Date.now()];
    const gaps = times.map((at, index) => at - (times[index - 1] ?? at));
    return { 'longest time without a read': formatSecondsFromMs(largest(gaps)) };
  }),
  note: 'The client reads every 50 ms and has no timeout. The key changes 1 s after the promotion.',
});

const moveCount = 9;

const moves = async (): Promise<Table> => ({
  title: 'Time from the key change until the application writes',
  rows: await withAndWithout(async (stage) => {
    await startWorkingClients(stage, { role: 'writer', mode: 'proxy' });
    const delays: number[] = [];
    for (let move = 0; move < moveCount; move += 1) {
      // Each key change happens at a different point in the health check interval.
      const loss = {
        newPrimary: stage.standby(),
        lostMs: 9000,
        unannouncedMs: 1000 + (250 * move) / moveCount,
        downtimeMs: 2000,
      };
      const { to, aftermath } = await failOver(stage, loss);
      await aftermath?.();
      const first = stage.calls.find(({ write, node, at }) => write && node === loss.newPrimary.ip && at >= to);
      delays.push((first?.at ?? Number.POSITIVE_INFINITY) - to);
      await stage.heal();
      await wait(1000);
    }
    return { 'median, in ms': median(delays), 'longest, in ms': largest(delays) };
  }),
  note: `${moveCount} failovers, each after a 10 s outage. The client reconnects 50 ms after its connection closes.`,
});

const measurements = { busy, files, outage, moves };
export const figureNames: readonly string[] = Object.keys(measurements);

/** Measures the impact of faults on the proxy's clients. Takes a little over three minutes of real time. */
export const figures = async (rows: readonly string[]): Promise<void> => {
  const chosen = Object.entries(measurements).filter(([name]) => rows.includes(name));
  // The many clients in `files` would disturb the other measurements, which mostly wait.
  const crowded = rows.includes('files') ? [await files()] : [];
  const quiet = await Promise.all(chosen.flatMap(([name, measure]) => (name === 'files' ? [] : measure())));
  for (const table of [...crowded, ...quiet]) printTable(table.title, table.rows, [table.note]);
};
