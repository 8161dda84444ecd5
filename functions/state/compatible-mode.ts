import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import type { MemberView } from '../views.ts';

type Endpoints = Pick<PublishedEndpoint, 'primary' | 'reader' | 'configuration'> & Pick<MemberView, 'cluster'>;

/**
 * Returns a cluster's endpoints in the mode that its clients use. In cluster mode `compatible`, it has both a primary
 * and a configuration endpoint. Clients keep the kind that was published, because a new host restarts them and they may
 * not support cluster mode. https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/modify-cluster-mode.html
 */
export const selectEndpoints = (
  { cluster, primary, reader, configuration }: Endpoints,
  published: Pick<PublishedEndpoint, 'primary'> | undefined,
): Endpoints =>
  cluster && (primary === undefined || published?.primary === undefined)
    ? { cluster, configuration }
    : { cluster: false, primary, reader };
