/**
 * Loaded before a function's bundle (`--import`). Replaces the thread's network and clock. Only builtins are patched,
 * so the bundle runs as it would be deployed. `syncBuiltinESMExports` makes named imports of builtins see the patches
 * too.
 */
import dgram from 'node:dgram';
import { syncBuiltinESMExports } from 'node:module';
import { workerData } from 'node:worker_threads';
import { replaceDns } from './names.ts';
import { createAsk, type WorkerStart } from './protocol.ts';
import { createRoute } from './route.ts';
import { replaceSockets, tagAwsRequests } from './sockets.ts';

/** Makes `Date` return the sandbox's time instead of the machine's. Timers keep the machine's pace. */
const replaceDate = (lead: Float64Array): void => {
  const MachineDate = Date;
  const now = (): number => MachineDate.now() + (lead[0] ?? 0);

  globalThis.Date = new Proxy(MachineDate, {
    construct: (target, args, newTarget) => Reflect.construct(target, args.length > 0 ? args : [now()], newTarget),
    apply: () => new MachineDate(now()).toString(),
    get: (target, key, receiver) => (key === 'now' ? now : Reflect.get(target, key, receiver)),
  });
};

const { network, lead }: WorkerStart = workerData;
const ask = createAsk(network);

// Node has read it, and Lambda has no such variable.
delete process.env.NODE_COMPILE_CACHE;
replaceDate(lead);
replaceSockets(createRoute(network, ask));
tagAwsRequests(network.origin.region);
replaceDns(ask);
Object.assign(dgram, {
  createSocket: (): never => {
    throw new Error("the sandbox's functions have no UDP");
  },
});
syncBuiltinESMExports();
