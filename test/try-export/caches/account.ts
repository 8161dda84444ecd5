import { createGateway } from '../../../sandbox/aws/front.ts';
import { type ClusterRef, createElasticache } from '../../../sandbox/aws/services/elasticache.ts';
import { createS3 } from '../../../sandbox/aws/services/s3.ts';
import { realClock } from '../../../sandbox/clock.ts';
import { History } from '../../../sandbox/history.ts';
import { createIam } from '../../../sandbox/iam.ts';
import { Network } from '../../../sandbox/network.ts';
import { callService } from '../../support/call-service.ts';
import { manualClock } from '../../support/manual-clock.ts';
import { variablesFor } from '../emulated-aws.ts';

export const east: ClusterRef = { region: 'us-east-1', id: 'sessions-use1' };
export const west: ClusterRef = { region: 'us-west-2', id: 'sessions-usw2' };
export const catalog: ClusterRef = { region: 'us-east-1', id: 'catalog-use1' };
export const group = 'ldgnf-sessions';

const account = '111122223333';
const roleArn = `arn:aws:iam::${account}:role/pipeline`;

/** The sandbox's ElastiCache on loopback. Programs call it with a role that allows everything except `deny`. */
export const startAccount = async (deny: unknown) => {
  const clock = manualClock();
  const history = new History(clock);
  const iam = createIam();
  iam.allow(roleArn, { Version: '2012-10-17', Statement: [{ Effect: 'Allow', Action: '*', Resource: '*' }] });
  iam.allow(roleArn, deny);
  const network = new Network([east.region, west.region], history);
  const world = { clock, history, network, account, authorize: iam.authorize };
  const elasticache = createElasticache({ ...world, random: () => 0, s3: createS3(world) });
  const operations = { ...elasticache.service.operations, ListTagsForResource: () => ({ TagList: [] }) };
  const { url, close } = await createGateway({
    ...world,
    clock: realClock,
    services: [{ id: 'elasticache', operations }],
    credentials: { get: () => ({ kind: 'role', roleArn, session: 'apply' }) },
  }).listen({ host: '127.0.0.1', port: 0 });

  /** Makes a call as an administrator and advances the clock until it completes. */
  const call = async (operation: string, { region, ...input }: { region: string; [member: string]: unknown }) => {
    await callService(elasticache.service, region)(operation, input);
    await clock.advance(3_600_000);
  };
  const ofGroup = { GlobalReplicationGroupId: group };
  return {
    env: variablesFor(Number(new URL(url).port)),
    stop: close,
    elasticache,
    promote: ({ region, id }: ClusterRef) =>
      call('FailoverGlobalReplicationGroup', {
        region,
        ...ofGroup,
        PrimaryRegion: region,
        PrimaryReplicationGroupId: id,
      }),
    separate: ({ region, id }: ClusterRef) =>
      call('DisassociateGlobalReplicationGroup', {
        region,
        ...ofGroup,
        ReplicationGroupRegion: region,
        ReplicationGroupId: id,
      }),
    deleteGroup: () =>
      call('DeleteGlobalReplicationGroup', { region: east.region, ...ofGroup, RetainPrimaryReplicationGroup: true }),
    deleteCluster: ({ region, id }: ClusterRef) => call('DeleteReplicationGroup', { region, ReplicationGroupId: id }),
  };
};
