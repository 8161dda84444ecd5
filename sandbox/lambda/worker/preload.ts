/**
 * Loaded before a function's bundle (`--import`) to replace the thread's network and clock. Only builtins are patched,
 * so the bundle runs exactly as deployed. `syncBuiltinESMExports` applies the patches to named imports of builtins too.
 */
import { syncBuiltinESMExports } from 'node:module';
import { workerData } from 'node:worker_threads';
import { createNetworkClient, type WorkerStart } from './protocol.ts';
import { replaceDate } from './replace-date.ts';
import { replaceDns } from './replace-dns.ts';
import { replaceSleep } from './replace-sleep.ts';
import { createRoute } from './route.ts';
import { replaceSockets, tagAwsRequests } from './sockets.ts';

const { network, clockOffset }: WorkerStart = workerData;
const queryNetwork = createNetworkClient(network);

// Node has already read this variable, and it does not exist in Lambda.
delete process.env.NODE_COMPILE_CACHE;
replaceDate(() => clockOffset[0] ?? 0);
replaceSleep();
replaceSockets(createRoute(network, queryNetwork));
tagAwsRequests(network.origin.region);
replaceDns(queryNetwork);
syncBuiltinESMExports();
