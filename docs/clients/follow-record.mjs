import { promises as dns } from 'node:dns';

/**
 * Reconnects a client in cluster mode when a DNS record gets a new target. Such a client otherwise keeps the node
 * addresses that it learned at first. Commands that are in flight fail, or are sent again. Returns a function that stops it.
 *
 *     await followRecord(record, () => cluster.disconnect(true)); // ioredis
 *
 *     await followRecord(record, async () => { // node-redis
 *       cluster.destroy();
 *       await cluster.connect();
 *       await cluster.subscribe('news', listener); // destroy() has dropped every subscription
 *     });
 */
export const followRecord = async (record, reconnect, { resolver = dns, everyMs = 5000 } = {}) => {
  let [target] = await resolver.resolveCname(record);
  let isStopped = false;
  const check = async () => {
    const [latest] = await resolver.resolveCname(record);
    if (latest === target || isStopped) return;
    // A failure may leave the client closed, so it must be reconnected even if the record is changed back.
    target = undefined;
    await reconnect();
    target = latest;
  };
  // The next check repeats a lookup or a reconnection that has failed.
  const schedule = () => isStopped || setTimeout(() => check().then(schedule, schedule), everyMs).unref();
  schedule();
  return () => {
    isStopped = true;
  };
};
