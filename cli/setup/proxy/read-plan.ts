import { singleAttemptTopology } from '../../../functions/aws/topology.ts';
import type { Config } from '../../../functions/contract/config.ts';
import { getReplicationGroupId } from '../../../functions/contract/config-regions.ts';
import type { Region } from '../../../functions/contract/region.ts';
import type { Session } from '../../aws/session.ts';
import {
  type NamedDatastore,
  resolveDatastore,
  resolveDatastoreOrCache,
  selectMemberRegions,
} from '../../config/datastores.ts';
import { explainFailure, isCredentialFailure } from '../../output/failure.ts';
import { UsageError } from '../../output/usage-error.ts';
import type { Member, ProxyPlan } from './plan.ts';
import { findProxyBlocker, formatProxyClusterModeMessage } from './unsupported.ts';

/**
 * Resolves the specified datastore, or the only one. If the proxy does not support it, throws `UsageError` with an
 * alternative. Pure.
 */
export const resolveProxiedDatastore = (config: Config, requestedName: string | undefined): NamedDatastore => {
  const { name } = resolveDatastoreOrCache(config, requestedName);
  const reason = findProxyBlocker(config, name);
  if (reason) throw new UsageError(reason);
  return resolveDatastore(config, name);
};

/**
 * Reads every member's endpoint from ElastiCache. Throws `UsageError` if an endpoint is unknown or a member is in
 * cluster mode.
 */
export const readPlan = async (session: Session, namedDatastore: NamedDatastore): Promise<ProxyPlan> => {
  const [datastore, { access }] = namedDatastore;
  const members = await Promise.all(
    selectMemberRegions(namedDatastore, undefined).map((region) => readMember(session, namedDatastore, region)),
  );
  return { datastore, members, tls: access.tls, ca: access.ca };
};

const readMember = async (session: Session, [name, datastore]: NamedDatastore, region: Region): Promise<Member> => {
  const id = getReplicationGroupId(datastore, region);
  const result = await session.withTimeout(region, singleAttemptTopology(session.world(region)).readMember(region, id));
  const requirement = `the proxy needs the endpoint of ${id} in ${region}`;
  if (result.outcome !== 'answered') {
    const reason = explainFailure(result.detail, session.target(region));
    if (isCredentialFailure(result.detail)) throw new UsageError(reason);
    const suggestion = result.outcome === 'refused' ? '' : '. Try again later. A failover does not require new files';
    throw new UsageError(`${requirement}: ${reason}${suggestion}`);
  }
  const { cluster, primary: host, port, status } = result.value;
  if (cluster) throw new UsageError(formatProxyClusterModeMessage(name));
  if (!host)
    throw new UsageError(`${requirement}, which is ${status} and does not have one: try again when it is available`);
  return { region, host, port };
};
