import type { Clock } from '../../../clock.ts';
import type { History } from '../../../history.ts';
import type { Authorize } from '../../../iam.ts';
import type { Network } from '../../../network.ts';
import { onNetworkCondition } from '../../on-network-condition.ts';
import type { ObjectContent } from './content.ts';
import type { BucketPolicy } from './policy.ts';
import { isReplicationAllowed, type PendingReplication, type ReplicationRule } from './replication.ts';

export interface S3Options {
  readonly clock: Clock;
  readonly history: History;
  readonly network: Network;
  readonly account: string;
  /** Determines whether a replication rule's role is allowed to copy an object. */
  readonly authorize: Authorize;
  readonly delays?: Partial<S3Delays>;
}

export interface S3Delays {
  /** Time from writing an object until its replica is in the other Region. */
  replication: number;
}

/** "Most objects replicate within 15 minutes", and usually in seconds (user guide "Replicating objects"). */
const defaultS3Delays: Readonly<S3Delays> = { replication: 15_000 };

/** An object version. A version without content is a delete marker. */
export interface Version {
  readonly id: string;
  readonly at: number;
  readonly content?: ObjectContent;
  readonly contentType?: string;
}

export interface BucketSpec {
  readonly name: string;
  readonly region: string;
  readonly versioned: boolean;
  readonly replication: readonly ReplicationRule[];
}

export interface Bucket extends BucketSpec {
  readonly createdAt: number;
  readonly policy: BucketPolicy;
  /** Versions by key, oldest first. */
  readonly objects: Map<string, Version[]>;
}

/** The buckets of the account, and the replication between them. */
export class Buckets {
  readonly #options: S3Options;
  readonly #buckets = new Map<string, Bucket>();
  readonly delays: S3Delays;
  readonly #listeners: (() => void)[] = [];
  #versions = 0;

  constructor(options: S3Options) {
    this.#options = options;
    this.delays = { ...defaultS3Delays, ...options.delays };
  }

  get all(): readonly Bucket[] {
    return [...this.#buckets.values()];
  }

  find(name: string): Bucket | undefined {
    return this.#buckets.get(name);
  }

  /** Creates the bucket, or updates its settings and keeps its objects. */
  set(name: string, settings: Partial<Bucket> & Pick<Bucket, 'region'>): void {
    const defaults = { versioned: false, replication: [], createdAt: this.#options.clock.now(), policy: [] };
    const existing = this.#buckets.get(name) ?? { ...defaults, objects: new Map() };
    const bucket = { ...existing, ...settings, name };
    for (const rule of bucket.replication)
      if (!bucket.versioned || !this.find(rule.bucket)?.versioned)
        throw new Error(`S3 cannot replicate from ${name} to ${rule.bucket}: both buckets must exist and be versioned`);
    this.#buckets.set(name, bucket);
    this.changed();
  }

  /** Calls back after every change that is visible to readers. */
  onChange(listener: () => void): void {
    this.#listeners.push(listener);
  }

  changed(): void {
    for (const listener of this.#listeners) listener();
  }

  latest(bucket: Bucket, key: string): Version | undefined {
    return bucket.objects.get(key)?.at(-1);
  }

  /** Adds an object version. In an unversioned bucket, it replaces the previous version. */
  write(bucket: Bucket, key: string, contents: Pick<Version, 'content' | 'contentType'>): Version {
    this.#versions += 1;
    const id = bucket.versioned ? String(this.#versions).padStart(32, '0') : 'null';
    const version = { ...contents, id, at: this.#options.clock.now() };
    this.#add(bucket, key, version);
    for (const rule of bucket.replication)
      if (key.startsWith(rule.prefix) && (version.content || rule.deleteMarkers))
        this.#replicate({ bucket, key, version, rule });
    return version;
  }

  /** Backdates every version of the keys with this prefix. */
  backdate({ objects }: Bucket, prefix: string, ms: number): void {
    const backdateVersion = (version: Version): Version => ({ ...version, at: version.at - ms });
    for (const [key, versions] of objects) if (key.startsWith(prefix)) objects.set(key, versions.map(backdateVersion));
  }

  #add({ objects, versioned }: Bucket, key: string, version: Version): void {
    const existing = versioned ? (objects.get(key) ?? []) : [];
    if (versioned || version.content) objects.set(key, [...existing, version]);
    else objects.delete(key);
    this.changed();
  }

  /**
   * Replicates a version after the replication delay, once the two Regions can reach each other. Replicas are not
   * replicated again.
   */
  #replicate(copy: PendingReplication): void {
    const { bucket, key, version, rule } = copy;
    const { clock, network, history } = this.#options;
    clock.after(this.delays.replication, () => {
      const target = this.#buckets.get(rule.bucket);
      if (!target) return;
      const completeReplication = (): void => {
        const isAllowed = isReplicationAllowed(this.#options, copy);
        if (isAllowed) this.#add(target, key, version);
        const detail = { bucket: target.name, key, deleted: version.content === undefined };
        const name = isAllowed ? 's3:replicated' : 's3:replication-failed';
        history.append({ kind: 'effect', region: target.region, name, detail });
      };
      onNetworkCondition({ network }, () => network.reaches(bucket.region, target.region), completeReplication);
    });
  }
}
