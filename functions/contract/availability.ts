import type { DnsClients } from './dns-clients.ts';
import type { Region } from './region.ts';

/**
 * Whether clients can write to the endpoint that is published for them. `served` needs a proof, and `unserved` a
 * confirmed failure. Everything else is `unknown`.
 */
export interface Availability {
  readonly state: 'served' | 'unserved' | 'unknown';
  readonly detail: string;
  /** The Region whose cluster took a test write, if the finding rests on one. */
  readonly writer?: string | undefined;
  /** Set if the finding is known only for the clients in this Region. Clients elsewhere may be served. */
  readonly where?: Region;
  /**
   * Set if clients are served: Regions that still publish another primary. Clients that read the parameters of all
   * Regions are not misled, unless `isHighestMisleading`: an edited parameter has the highest epoch.
   */
  readonly misled?: readonly Region[];
  readonly isHighestMisleading?: true;
  /** Set by gdf if clients are served: a Region that pages an outage, because it does not reach the primary. */
  readonly cutOff?: Region;
  /** The finding may be out of date, because it rests on data that arrived earlier, and on no test write. */
  readonly isDoubtful?: boolean;
  /** Set if the clients of the parameter are served, and DNS does not simply lead its clients the same way. */
  readonly dns?: DnsClients | undefined;
  /** Set if the clients of the parameter are served, and the source of that says nothing about DNS. */
  readonly isDnsUnknown?: true | undefined;
  /** The error code with which the cache refuses writes, such as OOM. */
  readonly refusal?: string;
}

/** Clients that find the cache in the same way. */
export interface Group {
  /** `parameter` and `region` are named by their Region, and `dns` by the name that clients resolve. */
  readonly kind: 'parameter' | 'region' | 'dns' | 'key' | 'services';
  readonly name?: string;
  /** Whether they reach the cluster that accepts writes. `following`: DNS was just changed. */
  readonly state: Availability['state'] | 'following';
  /** What was found. Absent if nobody has read it, or if it needs no words. */
  readonly why?: string;
  /** This parameter may have the highest epoch. Then it also misleads clients that read all parameters. */
  readonly mayBeHighest?: true | undefined;
}

/** A listed ECS service, by the note of its Region. */
export interface SeenService {
  readonly region: Region;
  /**
   * `unchanged`: no host has changed since the service was listed. `behind`: its Region does not publish the host of the
   * highest epoch yet. `unknown`: its Region does not answer, or `Restart` does not run there.
   */
  readonly state: 'unchanged' | 'restarting' | 'follows' | 'stuck' | 'behind' | 'unknown';
  /** Its Region does not answer. */
  readonly isSilent?: true;
  readonly isIdle?: true;
}

/** What was observed now. `isLikelyDown`: a sign of an outage that is not confirmed. */
export type Observed = Availability & { readonly isLikelyDown?: true };

/** What a page or gdf knows of who can write: of the cache itself, and of the groups that it has read. */
export type Verdict = (
  | Observed
  /** The cache in `writer` accepted writes at an earlier time. `when` begins a sentence. */
  | { readonly state: 'earlier'; readonly when: string; readonly writer: Region; readonly dns?: DnsClients | undefined }
  | { readonly state: 'unchecked'; readonly detail?: string }
  /** The page is about something that clients do not use, such as a backup. */
  | { readonly state: 'unaffected' }
) & { readonly groups?: readonly Group[]; readonly services?: readonly SeenService[] | undefined };

export const isObserved = (verdict: Verdict): verdict is Verdict & Observed =>
  verdict.state === 'served' || verdict.state === 'unserved' || verdict.state === 'unknown';
