import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { InUse } from '../../contract/restore.ts';
import type { Ports } from '../../ports.ts';
import { clusterNamedBy } from '../../state/named-cluster.ts';
import { inUseOf } from '../advice/condition.ts';
import { refugeOf } from '../checks/refuge.ts';
import { idIfNeeded } from '../clusters.ts';
import type { Doubted } from '../parameter/trust.ts';
import { believedOf, misleadingOf } from '../parameter/trust.ts';
import { clusterInUse } from '../restore/where-clients-are.ts';
import type { CacheAvailability, Recalled } from '../watch/observation.ts';
import { cacheAvailability } from './availability.ts';
import { judgeParameters, successorInDns } from './publish.ts';
import { readAnyCluster } from './recall.ts';

/** Where the parameters point clients, and whether clients can write there. */
export interface Clients {
  /** The parameter that nothing contradicts, and a misleading one that clients may be following anyway. */
  readonly parameter: PublishedEndpoint | undefined;
  readonly misleading: Doubted | undefined;
  readonly inUse: InUse;
  /** The parameter points to this Region, and the other Region is not responding. */
  readonly isAlone: boolean;
  readonly dns: CacheAvailability['dns'];
}

/** Locates the clients for a restore. Changes nothing apart from a test write. */
export const readClients = async (
  ports: Pick<Ports, 'functions' | 'journal' | 'parameters' | 'secrets' | 'topology'>,
  subject: Recalled,
): Promise<Clients> => {
  const { here, cache, published } = subject;
  const judged = await judgeParameters(ports, subject);
  const [parameter, misleading] = [believedOf(judged)?.parameter, misleadingOf(judged)];
  const there = refugeOf(cache, here);
  const isDark = published.get(there)?.outcome === 'dark';
  const availability = parameter && (await cacheAvailability(ports, { ...subject, parameter }));
  const id = parameter && idIfNeeded(cache, clusterNamedBy(cache, parameter));
  const written = parameter && availability && { ...inUseOf(parameter.primaryRegion, availability), ...(id && { id }) };
  const member = parameter ? undefined : await readAnyCluster(ports, subject, there);
  const isReplaced = (await successorInDns(ports, subject, parameter)) !== undefined;
  return {
    parameter,
    misleading,
    isAlone: isDark && parameter?.primaryRegion === here,
    dns: isReplaced ? undefined : availability?.dns,
    inUse: clusterInUse({ there, isDark, written, misleading, isReplaced, member }),
  };
};
