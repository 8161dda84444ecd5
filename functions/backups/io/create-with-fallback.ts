import type { Clusters } from '../../backup-ports.ts';
import { ClusterRefused } from '../../contract/errors.ts';
import { withFullStop } from '../../shared/sentence.ts';
import {
  type CreateAttempt,
  isParameterGroupMissing,
  mayBeDueToOptionalSettings,
} from '../restore/fallback-requests.ts';

/**
 * Sends the create requests in order until ElastiCache accepts one. Resolves to a message for the operator if the
 * cluster lacks a setting. Rejects with `ClusterRefused` if no request is accepted.
 */
export const createClusterWithFallback = async (
  clusters: Pick<Clusters, 'create'>,
  { attempts, authToken }: { readonly attempts: readonly CreateAttempt[]; readonly authToken: string | undefined },
): Promise<string | undefined> => {
  const rejections: ClusterRefused[] = [];
  const missingGroups = new Set<string | undefined>();
  for (const { request, omitted: omittedSettings } of attempts) {
    if (missingGroups.has(request.parameterGroup)) continue;
    try {
      await clusters.create(request, authToken);
      if (omittedSettings.length === 0) return undefined;
      return `${request.replicationGroupId} is being created without ${omittedSettings.join(' and ')}. Add the missing settings manually once the cluster is available. ElastiCache returned ${formatRejections(rejections)}`;
    } catch (error) {
      if (!(error instanceof ClusterRefused)) throw error;
      if (isParameterGroupMissing(error.message)) missingGroups.add(request.parameterGroup);
      else if (!mayBeDueToOptionalSettings(error.message)) throw error;
      rejections.push(error);
    }
  }
  // The notification uses the first error code, so list the simplest request first: its error best identifies the
  // cause.
  const lastRejection = rejections.at(-1);
  if (rejections.every(({ message }) => message === lastRejection?.message)) throw lastRejection;
  throw new ClusterRefused(formatRejections(rejections.toReversed()), { cause: lastRejection });
};

const formatRejections = (rejections: readonly Error[]): string =>
  [...new Set(rejections.map(({ message }) => withFullStop(message)))].join(' For another request, it returned ');
