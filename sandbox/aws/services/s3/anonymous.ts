import type { Buckets, S3Options } from './buckets.ts';
import { allowsAnonymous } from './policy.ts';

/** An unsigned HTTPS GET from an IPv4 address. */
interface AnonymousRequest {
  readonly host: string;
  readonly path: string;
  readonly address: string;
}

/** Anonymous access to S3, as used by Route 53 health checkers. */
export interface AnonymousReads {
  /** Returns the response status, or undefined if there is no response. */
  readonly get: (request: AnonymousRequest) => number | undefined;
  /** Calls back whenever a response may have changed. */
  readonly onChange: (listener: () => void) => void;
  /** Makes S3 in a Region respond to anonymous requests with 503 until the returned function is called. */
  readonly fail: (region: string) => () => void;
}

export const createAnonymousReads = (buckets: Buckets, { network, history }: S3Options): AnonymousReads => {
  const activeFaults = new Set<{ readonly region: string }>();
  const recordFault = (name: string, region: string): void => {
    history.append({ kind: 'fault', region, name, detail: { region } });
    buckets.changed();
  };
  return {
    get: ({ host, path, address }) => {
      const [, name = '', region] = /^(.+)\.s3(?:\.([a-z0-9-]+))?\.amazonaws\.com$/.exec(host) ?? [];
      const bucket = buckets.find(name);
      if (!bucket) return 404;
      if (network.isUnreachable(bucket.region)) return undefined;
      if (region !== bucket.region) return region === undefined ? 307 : 301;
      if ([...activeFaults].some((fault) => fault.region === region)) return 503;
      const key = path.slice(1);
      const access = { action: 's3:GetObject', resource: `arn:aws:s3:::${name}/${key}` };
      // A caller without permission to list the bucket cannot tell that an object is missing.
      return buckets.latest(bucket, key)?.content && allowsAnonymous(bucket.policy, address, access) ? 200 : 403;
    },
    onChange: (listener) => {
      buckets.onChange(listener);
      network.onChange(listener);
    },
    fail: (region) => {
      const fault = { region };
      activeFaults.add(fault);
      recordFault('s3:unserved', region);
      return () => {
        if (activeFaults.delete(fault)) recordFault('s3:served', region);
      };
    },
  };
};
