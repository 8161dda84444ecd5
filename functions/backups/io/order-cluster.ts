import type { Clusters } from '../../backup-ports.ts';
import { ClusterRefused } from '../../contract/errors.ts';
import { ended } from '../../shared/sentence.ts';
import { type Attempt, mayBeAboutExtras } from '../restore/lesser-orders.ts';

/**
 * Sends the create requests in order until ElastiCache accepts one. Resolves to a message for the operator if the
 * cluster lacks a setting. Rejects with `ClusterRefused` if no request is accepted.
 */
export const orderCluster = async (
  clusters: Pick<Clusters, 'create'>,
  { attempts, authToken }: { readonly attempts: readonly Attempt[]; readonly authToken: string | undefined },
): Promise<string | undefined> => {
  const refusals: ClusterRefused[] = [];
  for (const { order, without } of attempts) {
    try {
      await clusters.create(order, authToken);
      if (without.length === 0) return undefined;
      return `${order.replicationGroupId} is being created without ${without.join(' and ')}. Add what is missing manually once the cluster is available. ElastiCache returned ${reasonsOf(refusals)}`;
    } catch (error) {
      if (!(error instanceof ClusterRefused) || !mayBeAboutExtras(error.message)) throw error;
      refusals.push(error);
    }
  }
  // The page reads the first error code, and the simplest request shows most clearly what the blocker is.
  const last = refusals.at(-1);
  if (refusals.every(({ message }) => message === last?.message)) throw last;
  throw new ClusterRefused(reasonsOf(refusals.toReversed()), { cause: last });
};

const reasonsOf = (refusals: readonly Error[]): string =>
  [...new Set(refusals.map(({ message }) => ended(message)))].join(' For another request, it returned ');
