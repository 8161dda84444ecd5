import type { BackupPorts, ClusterView } from '../../backup-ports.ts';
import { formatAwsCommand } from '../../contract/advice.ts';
import { getRegionPartition } from '../../contract/aws-regions.ts';
import { getTestClusterId } from '../../contract/backup-clusters.ts';
import { deploymentNames } from '../../contract/deployment.ts';
import { names } from '../../contract/names.ts';
import type { Settings } from '../../contract/settings.ts';
import { attempt } from '../../shared/call-result.ts';
import type { Finding } from '../checks/findings.ts';
import { buildDeleteCommand } from '../deletion.ts';

type CleanupPorts = Pick<BackupPorts, 'clusters' | 'executions'>;

/**
 * Deletes a restore test's cluster once its execution has ended, whatever the outcome. Returns a finding while such a
 * cluster exists. A cluster whose description does not identify a test of this cache is never deleted. Never rejects.
 */
export const removeTestCluster = async (
  ports: CleanupPorts,
  settings: Settings,
  cache: string,
): Promise<readonly Finding[]> => {
  const { region, config } = settings;
  const id = getTestClusterId(config, cache);
  const result = await attempt(() => ports.clusters.read(id));
  if (result.outcome !== 'answered') {
    const detail = `Could not check whether ${id} exists: ${result.detail}`;
    return [{ reason: 'NotChecked', subject: 'testCluster', detail, todo: 'See the MeasureBackups log.' }];
  }
  const cluster = result.value;
  if (!cluster) return [];
  if (cluster.globalReplicationGroupId !== undefined) {
    const detail = `${id} in ${region} is a member of a Global Datastore. It will not be deleted, and tests cannot run`;
    const remedy = 'Add it under datastores and deploy. Tests will then use a different name.';
    return [{ reason: 'TestClusterLeft', subject: 'foreignCluster', detail, todo: remedy }];
  }
  if (!isTestCluster(cluster, cache)) {
    const detail = `${id} exists in ${region} but was not created by a restore test. It will not be deleted, and tests cannot run`;
    const remedy = 'Find its owner. Move its data to a cluster with a different name, and then delete it.';
    return [{ reason: 'TestClusterLeft', subject: 'foreignCluster', detail, todo: remedy }];
  }
  const removal = await attempt(() =>
    removeIfTestEnded(ports, { id, cluster, run: getTestExecutionArn(settings, cluster) }),
  );
  const cause = removal.outcome === 'answered' ? removal.value : removal.detail;
  if (cause === undefined) return [];
  const detail = `${id} still exists after its test. It contains real data and incurs charges: ${cause}`;
  return [
    {
      reason: 'TestClusterLeft',
      subject: 'testCluster',
      detail,
      // biome-ignore lint/plugin: A test cluster is none of the cache's clusters.
      todo: `Delete it: ${formatAwsCommand(buildDeleteCommand({ region, id, kind: cluster.kind }))}`,
    },
  ];
};

const isTestCluster = ({ testedBy, backup }: ClusterView, cache: string): boolean =>
  testedBy !== undefined && backup?.startsWith(`${cache}-`) === true;

const getTestExecutionArn = ({ region, config }: Settings, { testedBy }: ClusterView): string =>
  `arn:${getRegionPartition(region) ?? 'aws'}:states:${region}:${config.account}:execution:${deploymentNames(config).machine(names.restore)}:${testedBy}`;

/**
 * Returns the reason that the cluster still exists, or undefined while its test is running. Step Functions may not list
 * a very new execution yet, but its cluster stays in `creating` for minutes.
 */
const removeIfTestEnded = async (
  { clusters, executions }: CleanupPorts,
  { id, cluster, run }: { readonly id: string; readonly cluster: ClusterView; readonly run: string },
): Promise<string | undefined> => {
  if ((await executions.status(run)).state === 'running') return undefined;
  if (cluster.status === 'creating') return 'ElastiCache cannot remove a cluster that is still being created';
  if (cluster.status !== 'deleting') await clusters.remove(id);
  return 'ElastiCache has not finished deleting it';
};
