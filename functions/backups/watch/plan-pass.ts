import type { Cluster } from '../../contract/backup-clusters.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import { getDnsClientsAfterPass } from '../../publication/dns-clients.ts';
import { getPublishedCluster } from '../../state/published-cluster.ts';
import { getTargetHost } from '../../state/published-parameter.ts';
import type { CacheAvailability, CacheObservation } from './observation.ts';
import type { ParameterPlan } from './plan-parameter.ts';

/** The state of a pass after it has written the parameter and sent a test write through it. */
export interface CachePass extends CacheObservation, ParameterPlan {
  /** Undefined without a parameter. */
  readonly availability: CacheAvailability | undefined;
}

/** The plan for the rest of a pass. */
export interface PassPlan {
  /** The output of `WatchCaches`. Operators search the logs for these values. */
  readonly outcome: 'served' | 'not-served' | 'unknown' | 'unconfirmed' | 'nothing to publish';
  /** The active cluster, if the test write is meaningful for it. */
  readonly checkedCluster?: Cluster;
  /** Set if the DNS record must be pointed to this Region's cluster. `isNews` means that the update is paged. */
  readonly record?: {
    readonly name: string;
    readonly parameter: PublishedEndpoint;
    /** The host that it currently points to. */
    readonly from: string | undefined;
    readonly isNews: boolean;
  };
  /** This Region's parameter points to its own cluster and is not wrong. */
  readonly isInUse: boolean;
  /** No parameter contradicts that, and the cluster accepts writes. */
  readonly isServing: boolean;
}

export const planPass = ({
  localRegion,
  cache,
  parameter,
  confirmed,
  unconfirmed,
  availability,
}: CachePass): PassPlan => {
  // A write through a wrong parameter says nothing about the cache, and is not a reason to restore it.
  if (!parameter || !availability || unconfirmed?.suspectParameter.region === localRegion)
    return { outcome: parameter ? 'unconfirmed' : 'nothing to publish', isInUse: false, isServing: false };
  const { state } = availability;
  const isInUse = parameter.primaryRegion === localRegion;
  const isConfirmedLocal = isInUse && !unconfirmed;
  return {
    outcome: state === 'unserved' ? 'not-served' : state,
    checkedCluster: getPublishedCluster(cache, parameter),
    ...(isConfirmedLocal && confirmed && planDnsUpdate(confirmed, availability)),
    isInUse,
    isServing: isConfirmedLocal && state === 'served',
  };
};

const planDnsUpdate = (
  parameter: PublishedEndpoint,
  { name: lookup, state }: CacheAvailability,
): Pick<PassPlan, 'record'> => {
  if (!lookup || lookup.outcome === 'unknown' || lookup.cname === getTargetHost(parameter)) return {};
  // The first deployment creates the DNS record, which does not need a page.
  const isFirstDeployment = lookup.cname === undefined && parameter.epoch.counter === 1;
  return {
    record: { name: lookup.name, parameter, from: lookup.cname, isNews: !isFirstDeployment && state === 'served' },
  };
};

/** The result of the DNS record update. `hasFollowed` means that it was paged. */
export interface DnsSyncResult {
  readonly hasFollowed?: true;
  readonly failure?: unknown;
  /** The evidence that the other Region has taken over the clients, although its parameter cannot be read. */
  readonly takeoverEvidence?: string;
}

/** Adjusts the availability, because the name was resolved before the DNS record was changed. */
export const applyDnsSync = (availability: CacheAvailability, { hasFollowed }: DnsSyncResult): CacheAvailability => ({
  ...availability,
  dns:
    availability.dns &&
    getDnsClientsAfterPass(availability.dns, { isRecordChanged: hasFollowed === true, flag: undefined }),
});
