import { getRecoveryRegion } from '../../contract/backup-clusters.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { ClusterInUse } from '../../contract/restore.ts';
import type { Ports } from '../../ports.ts';
import { getPublishedCluster } from '../../state/published-cluster.ts';
import { findTimeoutOfAllShards } from '../advice/client-writes.ts';
import { toClusterInUse } from '../advice/condition.ts';
import { getIdIfAmbiguous } from '../clusters.ts';
import type { SuspectParameter } from '../parameter/trust.ts';
import { findStaleParameter, findTrustedParameter } from '../parameter/trust.ts';
import { findClusterInUse } from '../restore/client-location.ts';
import type { CacheAvailability, CachedParameters } from '../watch/observation.ts';
import { checkCacheAvailability } from './availability.ts';
import { evaluateCacheParameters, findSuccessorInDns } from './publish.ts';
import { readAnyCluster } from './recover-parameter.ts';

/** Where the parameters point clients, and whether clients can write there. */
export interface ClientStatus {
  /** The trusted parameter, and an incorrect parameter that some clients may still be using. */
  readonly parameter: PublishedEndpoint | undefined;
  readonly staleParameter: SuspectParameter | undefined;
  readonly inUse: ClusterInUse;
  /** The parameter points to this Region, and the other Region is not responding. */
  readonly isAlone: boolean;
  readonly dns: CacheAvailability['dns'];
  readonly timeout: CacheAvailability['timeout'];
  /** The same, unless a shard has responded. */
  readonly timeoutOfAllShards: CacheAvailability['timeout'];
}

/** Locates the clients for a restore. Changes nothing apart from a test write. */
export const readClients = async (
  ports: Pick<Ports, 'functions' | 'journal' | 'parameters' | 'secrets' | 'topology'>,
  parameters: CachedParameters,
): Promise<ClientStatus> => {
  const { localRegion, cache, published } = parameters;
  const evaluations = await evaluateCacheParameters(ports, parameters);
  const [parameter, staleParameter] = [findTrustedParameter(evaluations)?.parameter, findStaleParameter(evaluations)];
  const otherRegion = getRecoveryRegion(cache, localRegion);
  const isUnreachable = published.get(otherRegion)?.outcome === 'dark';
  const availability = parameter && (await checkCacheAvailability(ports, { ...parameters, parameter }));
  const id = parameter && getIdIfAmbiguous(cache, getPublishedCluster(cache, parameter));
  const writeResult = parameter &&
    availability && { ...toClusterInUse(parameter.primaryRegion, availability), ...(id && { id }) };
  const member = parameter ? undefined : await readAnyCluster(ports, parameters, otherRegion);
  const isReplaced = (await findSuccessorInDns(ports, parameters, parameter)) !== undefined;
  return {
    parameter,
    staleParameter,
    isAlone: isUnreachable && parameter?.primaryRegion === localRegion,
    dns: isReplaced ? undefined : availability?.dns,
    timeout: isReplaced ? undefined : availability?.timeout,
    timeoutOfAllShards: isReplaced || !availability ? undefined : findTimeoutOfAllShards(availability),
    inUse: findClusterInUse({
      remoteRegion: otherRegion,
      isUnreachable,
      testWrite: writeResult,
      staleParameter,
      isReplaced,
      member,
    }),
  };
};
