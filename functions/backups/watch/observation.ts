import type { Cluster } from '../../contract/backup-clusters.ts';
import type { Epoch } from '../../contract/epoch.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { Region } from '../../contract/region.ts';
import type { DnsLookup } from '../../contract/touch.ts';
import type { Availability } from '../../health/availability.ts';
import type { CallResult, MemberView } from '../../ports.ts';
import type { Copies } from '../../publication/plain-copies.ts';
import type { PublishedResult } from '../../state/observation.ts';
import type { LocalCache } from '../catalog.ts';
import type { EvaluatedParameter } from '../parameter/trust.ts';

type ByRegion = ReadonlyMap<Region, PublishedResult>;

/** A cache's parameters, and this Region's recorded copy of its own parameter. */
export interface RecalledParameters extends LocalCache {
  /** The values in Parameter Store. */
  readonly stored: ByRegion;
  /** Like `stored`, but with `lost` substituted for this Region's parameter. */
  readonly published: ByRegion;
  readonly noted: CallResult<PublishedEndpoint | undefined>;
  /** The recorded value, if this Region's parameter has lost it. */
  readonly lost?: PublishedEndpoint;
}

/** The evidence of a cutover, apart from the parameters. */
export interface CutoverTraces {
  /** The highest epoch that is known without the parameters. */
  readonly epoch: Epoch | undefined;
  /** The reason that clients may be using the other Region. */
  readonly doubt?: string | undefined;
}

/** A cluster and its description from ElastiCache. */
export interface ReadCluster extends Cluster {
  readonly member: CallResult<MemberView>;
}

/** The state that a `WatchCaches` pass reads before it changes anything. */
export interface CacheObservation extends RecalledParameters {
  readonly judged: readonly EvaluatedParameter[];
  /** This Region's clusters. */
  readonly clusters: readonly ReadCluster[];
  /** The local cluster that clients use or last used. */
  readonly own: ReadCluster & { readonly isGuess: boolean };
  /** The ID of the spare that clients use, if it is no longer in the configuration. */
  readonly removedSpare?: string | undefined;
  readonly copies: Copies;
  /** Read only if this Region would publish its own cluster's endpoint. */
  readonly traced?: CutoverTraces;
  readonly now: Date;
}

/** Whether clients can write to a cache's published cluster. */
export interface CacheAvailability extends Availability {
  /**
   * Neither the cluster nor ElastiCache in its Region responds to this Region, so that Region may be unable to send
   * pages.
   */
  readonly isRegionUnresponsive: boolean;
  /** The cluster responds but rejects this Region's credentials. Clients may have different credentials. */
  readonly isAuthRejected: boolean;
  /** Some shards, but not all, do not accept writes. */
  readonly hasLivingShard?: boolean;
  /** What the cache's DNS name resolves to, if it has one. */
  readonly name?: DnsLookup | undefined;
}
