/** Runs docs/clients/cluster/ioredis.mjs. Each input line is `[id, action, argument]`. Actions run concurrently. */
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { connect } from '../../../docs/clients/cluster/ioredis.mjs';

let cache;
let kept;
const actions = {
  connect: async ({ members, username, password, caFile, timeoutMs }) => {
    const tls = caFile ? { ca: readFileSync(caFile) } : {};
    // With these long timeouts, only the wrapper can abort a command or close a connection.
    const redisOptions = { username, password, tls, keyPrefix: 'shop:', disconnectTimeout: 600_000 };
    const options = { redisOptions, slotsRefreshTimeout: 600_000, clusterRetryStrategy: () => 600_000 };
    cache = await connect(members, options, { timeoutMs });
  },
  get: (key) => cache.client().get(key),
  incr: (key) => cache.client().incr(key),
  pipeline: (key) => cache.client().pipeline().incr(key).exec(),
  pop: (key) => cache.client().blpop(key, 0),
  keep: () => {
    kept = cache.client();
  },
  incrWithKept: (key) => kept.incr(key),
  close: () => cache.close(),
};

createInterface(process.stdin).on('line', async (line) => {
  const [id, action, argument] = JSON.parse(line);
  try {
    console.log(JSON.stringify({ id, value: await actions[action](argument) }));
  } catch (error) {
    console.log(JSON.stringify({ id, error: String(error) }));
  }
});
