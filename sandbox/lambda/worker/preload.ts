/**
 * Loaded before a function's bundle (`--import`) to replace the thread's network and clock. Only builtins are patched,
 * so the bundle runs exactly as deployed. `syncBuiltinESMExports` applies the patches to named imports of builtins too.
 */
import dgram from 'node:dgram';
import { syncBuiltinESMExports } from 'node:module';
import { workerData } from 'node:worker_threads';
import { createNetworkClient, type WorkerStart } from './protocol.ts';
import { replaceDns } from './replace-dns.ts';
import { createRoute } from './route.ts';
import { replaceSockets, tagAwsRequests } from './sockets.ts';

/** Makes `Date` return sandbox time instead of system time. Timers still run in real time. */
const replaceDate = (clockOffset: Float64Array): void => {
  const SystemDate = Date;
  const now = (): number => SystemDate.now() + (clockOffset[0] ?? 0);

  globalThis.Date = new Proxy(SystemDate, {
    construct: (target, args, newTarget) => Reflect.construct(target, args.length > 0 ? args : [now()], newTarget),
    apply: () => new SystemDate(now()).toString(),
    get: (target, key, receiver) => (key === 'now' ? now : Reflect.get(target, key, receiver)),
  });
};

const { network, clockOffset }: WorkerStart = workerData;
const queryNetwork = createNetworkClient(network);

// Node has already read this variable, and it does not exist in Lambda.
delete process.env.NODE_COMPILE_CACHE;
replaceDate(clockOffset);
replaceSockets(createRoute(network, queryNetwork));
tagAwsRequests(network.origin.region);
replaceDns(queryNetwork);
Object.assign(dgram, {
  createSocket: (): never => {
    throw new Error('sandbox functions cannot use UDP');
  },
});
syncBuiltinESMExports();
