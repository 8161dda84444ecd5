import { setTimeout as wait } from 'node:timers/promises';
import { adminCredentials, type Server } from '../production/servers.ts';
import { largest, type Row } from '../table.ts';
import type { NameResolution } from './names.ts';
import { type ClusterNodes, getNodeId, type Nodes } from './nodes.ts';
import { tag, type Writers } from './writers.ts';

/** Newly started servers that every client is writing to successfully. */
export type Stage<N extends Nodes> = N & { readonly writers: Writers; readonly names: NameResolution };

/** The cells that a trial adds to a client's row. */
export type Cells = (client: string) => Row;

export type Trial<N extends Nodes> = (stage: Stage<N>) => Promise<Cells>;

/** The number of seconds that a client has to resume writing. */
export const recoveryTimeoutSeconds = 12;

const seconds = (milliseconds: number): string => `${(milliseconds / 1000).toFixed(1)} s`;

/** Each key is incremented once, so its value is the number of times that the server executed the command. */
const executions = async ({ control }: Server): Promise<(client: string) => number> => {
  const keys = await control.keys(`${tag}*`);
  const values = await control.mget(keys);
  return (client) => largest(values.filter((_, index) => keys[index]?.startsWith(`${tag}${client}:`)).map(Number));
};

/** The server freezes for 6 s and then executes everything that it received. */
const frozen: Trial<Nodes> = async ({ primary, writers }) => {
  const since = Date.now();
  primary.signal('SIGSTOP');
  await wait(6000);
  primary.signal('SIGCONT');
  await writers.steady(Date.now(), recoveryTimeoutSeconds);
  const executed = await executions(primary);
  return (client) => ({
    'frozen: hangs': seconds(largest(writers.of(client, since).map(({ sentAt, at }) => at - sentAt))),
    'frozen: executed': executed(client),
  });
};

/**
 * When the server resumes, it has one INCR queued from each client, followed by a command that closes all connections
 * before it replies.
 */
const replyLost: Trial<Nodes> = async ({ primary, writers }) => {
  primary.signal('SIGSTOP');
  await wait(250);
  const closed = primary.control.call('CLIENT', 'KILL', 'TYPE', 'normal');
  await wait(50);
  primary.signal('SIGCONT');
  await closed;
  await writers.steady(Date.now(), recoveryTimeoutSeconds);
  const executed = await executions(primary);
  return (client) => ({ 'reply lost: executed': executed(client) });
};

/** Measures how many commands fail after the change, and how long the client takes to recover fully. */
const recovery =
  <N extends Nodes>(title: string, change: (stage: Stage<N>) => unknown): Trial<N> =>
  async (stage) => {
    const since = Date.now();
    await change(stage);
    const stuck = await stage.writers.steady(Date.now(), recoveryTimeoutSeconds);
    return (client) => {
      const writes = stage.writers.of(client, since);
      const failed = writes.filter(({ error }) => error).length;
      const back = writes[writes.findLastIndex(({ error }) => error) + 1];
      const isBack = back && !stuck.includes(client);
      return { [title]: isBack ? `${seconds(back.at - since)}, ${failed} failed` : 'not back' };
    };
  };

/** The cache takes 3 s to recover from the fault, so a client that only looks for another node once will miss it. */
const after =
  <N extends Nodes>(fault: (nodes: N) => unknown, trial: Trial<N>): Trial<N> =>
  async (stage) => {
    await fault(stage);
    await wait(3000);
    return trial(stage);
  };

const freeze = ({ primary }: Nodes): void => primary.signal('SIGSTOP');
const demote = ({ primary, standby }: Nodes): Promise<unknown> => primary.control.replicaof(standby.ip, standby.port);
const moveName = ({ names, standby }: Stage<Nodes>): void => names.pointTo(standby.ip);
const failOver = ({ standby }: Nodes): Promise<unknown> => standby.control.cluster('FAILOVER', 'TAKEOVER');

export const plainTrials: readonly Trial<Nodes>[] = [
  frozen,
  replyLost,
  after(freeze, recovery('name moves, old node silent', moveName)),
  after(demote, recovery('name moves, old node READONLY', moveName)),
];

/** While the slot is migrating, its old shard replies with ASK. Afterwards it replies with MOVED. */
const migrateSlot = async ({ primary, otherShard }: ClusterNodes): Promise<void> => {
  const slot = await primary.control.cluster('KEYSLOT', tag);
  const [from, to] = [await getNodeId(primary), await getNodeId(otherShard)];
  await otherShard.control.cluster('SETSLOT', slot, 'IMPORTING', from);
  await primary.control.cluster('SETSLOT', slot, 'MIGRATING', to);
  const keys = await primary.control.keys(`${tag}*`);
  const login = ['AUTH2', adminCredentials.username, adminCredentials.password];
  await primary.control.call('MIGRATE', otherShard.ip, otherShard.port, '', 0, 5000, ...login, 'KEYS', ...keys);
  await wait(2000);
  for (const { control } of [otherShard, primary]) await control.cluster('SETSLOT', slot, 'NODE', to);
};

export const clusterTrials: readonly Trial<ClusterNodes>[] = [
  frozen,
  replyLost,
  recovery('slot migrates for 2 s', migrateSlot),
  recovery('failover, old node MOVED', failOver),
  after(freeze, recovery('failover, old node silent', failOver)),
];

/** Tests clients that connect to the server's IP address, which its certificate does not cover. */
export const wrongName: Trial<Nodes> = async ({ writers }) => {
  const verdict = (client: string): string | undefined => {
    const writes = writers.of(client);
    if (writes.some(({ error }) => !error)) return 'ACCEPTED';
    return writes.some(({ error = '' }) => /certificate|subject alternative/i.test(error)) ? 'rejected' : undefined;
  };
  await writers.until((client) => verdict(client) !== undefined, 60);
  return (client) => ({ 'wrong host name': verdict(client) ?? 'unknown' });
};
