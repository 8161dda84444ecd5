import { topologyAskedOnce } from '../../functions/aws/topology.ts';
import type { Config } from '../../functions/contract/config.ts';
import { groupIdIn } from '../../functions/contract/config-regions.ts';
import type { Region } from '../../functions/contract/region.ts';
import { membersNamed, type Named, subjectNamed, theDatastore } from '../datastores.ts';
import { concernsAllCalls, explain } from '../failure.ts';
import type { Session } from '../session.ts';
import { UsageError } from '../usage-error.ts';
import type { Member, ProxyPlan } from './plan.ts';
import { onClusterMode, whyUnserved } from './unserved.ts';

/**
 * Resolves the specified datastore, or the only one. If the proxy does not support it, throws `UsageError` with an
 * alternative. Pure.
 */
export const proxiedDatastore = (config: Config, typed: string | undefined): Named => {
  const { name } = subjectNamed(config, typed);
  const why = whyUnserved(config, name);
  if (why) throw new UsageError(why);
  return theDatastore(config, name);
};

/**
 * Reads every member's endpoint from ElastiCache. Throws `UsageError` if an endpoint is unknown or a member is in
 * cluster mode.
 */
export const readPlan = async (session: Session, named: Named): Promise<ProxyPlan> => {
  const [datastore, { access }] = named;
  const members = await Promise.all(membersNamed(named, undefined).map((region) => readMember(session, named, region)));
  return { datastore, members, tls: access.tls, ca: access.ca };
};

const readMember = async (session: Session, [name, datastore]: Named, region: Region): Promise<Member> => {
  const id = groupIdIn(datastore, region);
  const read = await session.inTime(region, topologyAskedOnce(session.world(region)).readMember(region, id));
  const needed = `the proxy needs the endpoint of ${id} in ${region}`;
  if (read.outcome !== 'answered') {
    const why = explain(read.detail, session.place(region));
    if (concernsAllCalls(read.detail)) throw new UsageError(why);
    const remedy = read.outcome === 'refused' ? '' : '. Try again later. A failover does not require new files';
    throw new UsageError(`${needed}: ${why}${remedy}`);
  }
  const { cluster, primary: host, port, status } = read.value;
  if (cluster) throw new UsageError(onClusterMode(name));
  if (!host)
    throw new UsageError(`${needed}, which is ${status} and does not have one: try again when it is available`);
  return { region, host, port };
};
