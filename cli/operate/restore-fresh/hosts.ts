import { parameters } from '../../../functions/aws/parameters.ts';
import { isSameCluster } from '../../../functions/backups/clusters.ts';
import { type Advice, withSeverity } from '../../../functions/contract/advice.ts';
import type { BackedUpCache } from '../../../functions/contract/backups.ts';
import { mayHaveFixedHost } from '../../../functions/contract/fixed-host.ts';
import { adviseHostChange } from '../../../functions/paging/lead/after-move.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { normalizeHost } from '../../../functions/shared/host.ts';
import { readParameterHistory } from '../../../functions/state/io/parameter-history.ts';
import { getPublishedCluster } from '../../../functions/state/published-cluster.ts';
import { getTargetHost } from '../../../functions/state/published-parameter.ts';
import { callWithTimeout } from '../../aws/connect-to-aws.ts';
import type { Session } from '../../aws/session.ts';
import { getAdapter } from '../../aws/shared.ts';
import type { Move } from './move.ts';
import { replacesOriginal } from './original-id.ts';

/** What a move means for applications that have the host in their own settings. */

/** The note before a move to the original ID. Pure. */
export const listReuseWarnings = ({ cache, to }: Pick<Move, 'cache' | 'to'>): readonly Advice[] =>
  mayHaveFixedHost(cache) && replacesOriginal(cache, to) ? [reuseWarning] : [];

const reuseWarning = withSeverity(
  'warning',
  'The move reuses the original ID, which normally keeps the original host. Do not start applications with that host until the move has finished.',
);

export interface Hosts {
  readonly host: string | undefined;
  /** The host of the last cluster with the same ID, if known. */
  readonly previousHost?: string | undefined;
}

/** The notes after a move. Pure. */
export const listHostAdvice = (cache: BackedUpCache, { host, previousHost }: Hosts): readonly Advice[] => {
  if (host === undefined || !mayHaveFixedHost(cache)) return [];
  if (previousHost === undefined) return [adviseHostChange(host)];
  const comparison =
    normalizeHost(host) === normalizeHost(previousHost)
      ? 'The cluster ID has kept its host, so applications that still have that host need no change.'
      : `The cluster ID has not kept its host, which was ${previousHost}.`;
  return [adviseHostChange(host), withSeverity('warning', comparison)];
};

/** Call this after the cutover. The old cluster is gone, but the parameter's history has its host. Never rejects. */
export const readPreviousHost = async (session: Session, { name, cache, to }: Move): Promise<string | undefined> => {
  if (!mayHaveFixedHost(cache)) return undefined;
  const ports = { parameters: getAdapter(session, parameters, to.region) };
  const history = await callWithTimeout(session, to.region, () => readParameterHistory(ports, to.region, name));
  const previous = valueOrUndefined(history)?.find((each) => isSameCluster(getPublishedCluster(cache, each), to));
  return previous && getTargetHost(previous);
};
