import type { Fence } from '../../functions/contract/fence.ts';
import { ago, east, endpointOf, instant, now } from './sessions.ts';

/** Writes to us-east-1 have been paused for 40 s. */
export const aFence: Fence = {
  region: east,
  at: { host: endpointOf(east), port: 6379, tls: false, cluster: false },
  mark: 'm',
  raisedAt: instant(ago(40)),
  until: now,
  shards: [],
};
