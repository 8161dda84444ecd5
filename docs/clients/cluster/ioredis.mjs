// Follows the key failover:primary in cluster mode. After a move, it replaces an ordinary cluster client.
import { addAbortListener } from 'node:events';
import { setTimeout as wait } from 'node:timers/promises';
import { Cluster, Redis } from 'ioredis';

const key = 'failover:primary';
const slotOfKey = 9178;

/**
 * Resolves once every member has answered, failed or timed out. `members` has the `{ host, port }` of each configuration
 * endpoint, by Region. `options` are those of `Cluster`. `timeoutMs` applies only to reading the key.
 */
export const connect = async (members, options = {}, { timeoutMs = 2000, log = console.warn } = {}) => {
  const closing = new AbortController();
  const { signal } = closing;
  const problems = new Map();
  let newest = { counter: -1 };
  let current;

  const report = (source, problem) => {
    if (problem !== problems.get(source) && !signal.aborted) log(`${source}: ${problem ?? 'works again'}`);
    problems.set(source, problem);
  };
  const see = (member, { value, error }) => {
    const [, digits, region] = /^(\d{1,12}) ([a-z]{2,4}(?:-[a-z]{1,12}){1,2}-\d)$/.exec(value) ?? [];
    report(member, region ? undefined : String(error ?? `${key} is missing or garbled`));
    const counter = Number(digits);
    if (!(counter > newest.counter || (counter === newest.counter && region > newest.region))) return;
    if (current && region !== newest.region) {
      current.end(new Error(`The primary moved to ${region}`));
      current = undefined;
      log(`The primary moved to ${region}`);
    }
    newest = { counter, region };
  };
  const follow = async ([member, endpoint], asked) => {
    for await (const answer of answersOf(endpoint, { ...options.redisOptions, timeoutMs, signal })) {
      see(member, answer);
      asked();
    }
  };
  await Promise.all(Object.entries(members).map((member) => new Promise((asked) => follow(member, asked))));

  return {
    /** The client of the primary. Call this for every command, because a move ends the client. */
    client() {
      if (signal.aborted) throw new Error('The cache is closed');
      if (!newest.region) throw new Error(`No primary is known: ${JSON.stringify(Object.fromEntries(problems))}`);
      if (!members[newest.region]) throw new Error(`${key} names ${newest.region}, which is not among the members`);
      current ??= open(members[newest.region], options, report.bind(null, `client of ${newest.region}`));
      return current.client;
    },
    /** Ends all connections. Commands that still wait fail. */
    close() {
      closing.abort();
      current?.end(new Error('The cache is closed'));
    },
  };
};

const open = (endpoint, options, report) => {
  // ElastiCache's certificates have the names of its nodes, not their addresses.
  const client = new Cluster([endpoint], { dnsLookup: (name, callback) => callback(null, name), ...options });
  client.on('error', (error) => report(String(error.lastNodeError ?? error))).on('ready', () => report(undefined));
  // Unlike nodes(), this includes a node that is still closing.
  const nodes = new Set();
  client.on('+node', (node) => nodes.add(node.once('end', () => nodes.delete(node))));

  const end = (reason) => {
    // Otherwise, disconnect() may reject the queued commands with an error that hides the reason.
    client.flushQueue(reason);
    client.disconnect();
    // disconnect() goes on sending and receiving for two seconds. An old primary could acknowledge a write meanwhile.
    for (const node of nodes) node.stream?.destroy();
    // It may also leave queued commands waiting for ever. ioredis has no public way to reject them.
    client.options.enableOfflineQueue = false;
    for (const each of [client, ...nodes]) each.flushQueue(reason);
    client.invokeReadyDelayedCallbacks(reason);
  };
  return { client, end };
};

const emptyIfWrongType = (error) => (error.message.startsWith('WRONGTYPE') ? '' : Promise.reject(error));

/** Yields one member's key four times a second, or an error. It ignores options such as keyPrefix. */
async function* answersOf(endpoint, { username, password, tls, timeoutMs, signal }) {
  const limits = { connectTimeout: timeoutMs, commandTimeout: timeoutMs, disconnectTimeout: 0, retryStrategy: null };
  let node;
  let cause;
  const dial = (address) => {
    node?.disconnect();
    signal.throwIfAborted();
    cause = undefined;
    node = new Redis({ ...address, username, password, tls, ...limits, protocol: 2, enableReadyCheck: false });
    // After a wrong certificate, a command says only "Connection is closed".
    return node.on('error', (error) => (cause ??= error));
  };
  addAbortListener(signal, () => node.disconnect());

  while (!signal.aborted) {
    try {
      const shards = await dial(endpoint).cluster('SLOTS');
      const shard = shards.find(([first, last]) => first <= slotOfKey && slotOfKey <= last);
      if (!shard) throw new Error(`No shard has the slot of ${key}`);
      const [host, port] = shard[2];
      // A secondary's nodes are replicas. Without READONLY, a replica answers MOVED.
      await dial({ host: host || endpoint.host, port }).readonly();
      for (;;) {
        // Applications can put 512 MiB into the key, or another type.
        yield { value: await node.getrange(key, 0, 63).catch(emptyIfWrongType) };
        await wait(250, undefined, { signal });
      }
    } catch (error) {
      yield { error: cause ?? error };
      await wait(1000, undefined, { signal }).catch(() => {});
    }
  }
}
