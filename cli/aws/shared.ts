import type { Region } from '../../functions/contract/region.ts';
import type { Adapter } from '../../functions/middleware/runtime.ts';
import type { Session } from './session.ts';

const sessions = new WeakMap<Session, Map<unknown, unknown>>();

const getEntries = <T>(session: Session, key: unknown): Map<Region, T> => {
  const kinds = sessions.get(session) ?? new Map();
  sessions.set(session, kinds.set(key, kinds.get(key) ?? new Map()));
  return kinds.get(key);
};

/** Returns a Region's adapter. All caches share it, and with it its SDK clients, connections and batched reads. */
export const getAdapter = <Port>(session: Session, adapter: Adapter<Port>, region: Region): Port => {
  const ports = getEntries<Port>(session, adapter);
  const port = ports.get(region) ?? adapter(session.world(region));
  ports.set(region, port);
  return port;
};

/**
 * Makes concurrent callers share one read of something that is the same for all caches in a Region. A successful read
 * is reused until `ttlMs` after its start.
 */
export const shareRead =
  <T>(read: (session: Session, region: Region) => Promise<T>, ttlMs = 0) =>
  (session: Session, region: Region): Promise<T> => {
    const reads = getEntries<{ readonly result: Promise<T>; expiresAt: number }>(session, read);
    const previous = reads.get(region);
    if (previous && Date.now() < previous.expiresAt) return previous.result;
    const [startedAt, current] = [Date.now(), { result: read(session, region), expiresAt: Infinity }];
    reads.set(region, current);
    current.result.then(
      () => Object.assign(current, { expiresAt: startedAt + ttlMs }),
      () => reads.delete(region),
    );
    return current.result;
  };
