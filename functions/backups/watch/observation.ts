import type { Cluster } from '../../contract/backup-clusters.ts';
import type { Epoch } from '../../contract/epoch.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { Region } from '../../contract/region.ts';
import type { Resolved } from '../../contract/touch.ts';
import type { Availability } from '../../health/availability.ts';
import type { CallResult, MemberView } from '../../ports.ts';
import type { Copies } from '../../publication/plain-copies.ts';
import type { PublishedResult } from '../../state/observation.ts';
import type { CacheHere } from '../catalog.ts';
import type { Judged } from '../parameter/trust.ts';

type ByRegion = ReadonlyMap<Region, PublishedResult>;

/** The parameters of a cache, and what this Region remembers of its own. */
export interface Recalled extends CacheHere {
  /** What Parameter Store holds. */
  readonly stored: ByRegion;
  /** The same, with `lost` as this Region's parameter. */
  readonly published: ByRegion;
  readonly noted: CallResult<PublishedEndpoint | undefined>;
  /** The noted value, if this Region's parameter has lost it. */
  readonly lost?: PublishedEndpoint;
}

/** What a move of clients has left behind, besides the parameters. */
export interface Traced {
  /** The highest epoch that is known without the parameters. */
  readonly epoch: Epoch | undefined;
  /** Why clients may use the other Region. */
  readonly doubt?: string | undefined;
}

/** A cluster, as ElastiCache describes it. */
export interface ReadCluster extends Cluster {
  readonly member: CallResult<MemberView>;
}

/** What a pass of `WatchCaches` reads before it changes anything. */
export interface CacheObservation extends Recalled {
  readonly judged: readonly Judged[];
  /** This Region's clusters. */
  readonly clusters: readonly ReadCluster[];
  /** The one of them that clients use, or used last. */
  readonly own: ReadCluster & { readonly isGuess: boolean };
  /** The id of the spare that clients use, if the configuration no longer has it. */
  readonly removedSpare?: string | undefined;
  readonly copies: Copies;
  /** Read only if this Region would publish its own cluster. */
  readonly traced?: Traced;
  readonly now: Date;
}

/** Whether the published cluster of a cache serves its clients. */
export interface CacheAvailability extends Availability {
  /** Neither the cluster nor ElastiCache in its Region answers here. Perhaps nothing there can page people. */
  readonly isRegionSilent: boolean;
  /** The cluster answers, and refuses this Region's login. Clients may have another one. */
  readonly isLoginRefused: boolean;
  /** Some shards take no writes, but not all. */
  readonly hasLivingShard?: boolean;
  /** What the cache's DNS name resolves to, if it has one. */
  readonly name?: Resolved | undefined;
}
