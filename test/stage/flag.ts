import { deploymentNames } from '../../functions/contract/deployment.ts';
import { getTakeover } from '../../functions/contract/takeover.ts';
import { callAsAdministrator } from '../../sandbox/world/administrator.ts';
import type { SimulatedWorld } from '../simulation/world.ts';
import { subjectIn } from './subject.ts';
import { recordOf } from './views.ts';

/** The flag of `dns.takeover`. A world without one has no flag, and its clients use the DNS record. */
export interface StageFlag {
  readonly isRaised: () => boolean;
  /** The host that DNS clients resolve to. */
  readonly leadsTo: () => string | undefined;
  /** An operator's action with the AWS CLI. Rejects while the takeover Region is unreachable. */
  readonly raise: () => Promise<void>;
  readonly remove: () => Promise<void>;
  /** S3 fails the requests of the health checkers, until the returned function is called. */
  readonly hide: () => () => void;
  /** Changes of records that Route 53 accepts from now on stay PENDING for that long, or for ever. */
  readonly stallChanges: (ms?: number) => void;
}

export const flagOf = (world: SimulatedWorld, datastore: string): StageFlag => {
  const { config, services, paths, history } = world;
  const { account } = config;
  const { dns = 'none' } = subjectIn(world, datastore) ?? {};
  const { region = '', name = dns === 'none' ? '' : dns.record } = getTakeover({ dns }) ?? {};
  const bucket = deploymentNames(config).flagBucket(region);
  const ask = async (operation: string): Promise<void> => {
    if (!paths.reaches('outside', region, 'api')) throw new Error(`people cannot reach ${region} now`);
    history.append({ kind: 'client', region, name: 'people:Acted', detail: { by: 'people', region, operation } });
    const input = { Bucket: bucket, Key: datastore };
    await callAsAdministrator(services.s3.service, operation, { region, input, account });
  };
  const lastOf = (host: string): string => {
    const next = recordOf(world, host, 'CNAME');
    return next === undefined ? host : lastOf(next.replace(/\.$/, ''));
  };
  return {
    isRaised: () => region !== '' && services.s3.read({ bucket, key: datastore }) !== undefined,
    leadsTo: () => [lastOf(name)].find((host) => host.endsWith('.amazonaws.com')),
    raise: () => ask('PutObject'),
    remove: () => ask('DeleteObject'),
    hide: () => services.s3.anonymous.fail(region),
    stallChanges: (insync = Number.POSITIVE_INFINITY) => void Object.assign(services.route53.delays, { insync }),
  };
};
