import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { ClusterInUse } from '../../contract/restore.ts';
import type { Ports } from '../../ports.ts';
import { getPublishedCluster } from '../../state/named-cluster.ts';
import { toInUse } from '../advice/condition.ts';
import { getRecoveryRegion } from '../checks/recovery-region.ts';
import { idIfNeeded } from '../clusters.ts';
import type { SuspectParameter } from '../parameter/trust.ts';
import { findMisleadingParameter, findTrustedParameter } from '../parameter/trust.ts';
import { clusterInUse } from '../restore/client-location.ts';
import type { CacheAvailability, RecalledParameters } from '../watch/observation.ts';
import { cacheAvailability } from './availability.ts';
import { evaluateCacheParameters, findSuccessorInDns } from './publish.ts';
import { readAnyCluster } from './recall.ts';

/** Where the parameters point clients, and whether clients can write there. */
export interface Clients {
  /** The trusted parameter, and an incorrect parameter that some clients may still be using. */
  readonly parameter: PublishedEndpoint | undefined;
  readonly misleading: SuspectParameter | undefined;
  readonly inUse: ClusterInUse;
  /** The parameter points to this Region, and the other Region is not responding. */
  readonly isAlone: boolean;
  readonly dns: CacheAvailability['dns'];
}

/** Locates the clients for a restore. Changes nothing apart from a test write. */
export const readClients = async (
  ports: Pick<Ports, 'functions' | 'journal' | 'parameters' | 'secrets' | 'topology'>,
  subject: RecalledParameters,
): Promise<Clients> => {
  const { here, cache, published } = subject;
  const judged = await evaluateCacheParameters(ports, subject);
  const [parameter, misleading] = [findTrustedParameter(judged)?.parameter, findMisleadingParameter(judged)];
  const otherRegion = getRecoveryRegion(cache, here);
  const isUnreachable = published.get(otherRegion)?.outcome === 'dark';
  const availability = parameter && (await cacheAvailability(ports, { ...subject, parameter }));
  const id = parameter && idIfNeeded(cache, getPublishedCluster(cache, parameter));
  const written = parameter && availability && { ...toInUse(parameter.primaryRegion, availability), ...(id && { id }) };
  const member = parameter ? undefined : await readAnyCluster(ports, subject, otherRegion);
  const isReplaced = (await findSuccessorInDns(ports, subject, parameter)) !== undefined;
  return {
    parameter,
    misleading,
    isAlone: isUnreachable && parameter?.primaryRegion === here,
    dns: isReplaced ? undefined : availability?.dns,
    inUse: clusterInUse({ there: otherRegion, isUnreachable, written, misleading, isReplaced, member }),
  };
};
