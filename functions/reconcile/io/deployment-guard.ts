import { getReplicationGroupId } from '../../contract/config-regions.ts';
import { attemptOrUnknown, valueOrUndefined } from '../../shared/call-result.ts';
import type { Observation } from '../../state/observation.ts';
import {
  findHighestEpochValue,
  getRefutedValue,
  getTargetHost,
  matchesEndpoints,
} from '../../state/published-parameter.ts';
import type { Pass, ReconcilePorts } from '../pass.ts';

/** Another Region publishes a cluster that is not in this Region's configuration. */
class DeploymentsDiffer extends Error {
  override readonly name = 'DeploymentsDiffer';
}

/**
 * Throws if another Region publishes a cluster from a different configuration. When a Global Datastore is replaced by a
 * new one, the Regions are deployed one at a time, and each may consider itself the primary of its own Global
 * Datastore. They would keep moving all clients back and forth between the two clusters, so this Region waits until
 * both have the same configuration.
 */
export const throwIfConfigurationDiffers = async (
  { functions, topology }: Pick<ReconcilePorts, 'functions' | 'topology'>,
  { settings: { deployment }, datastore }: Pass,
  observation: Observation,
): Promise<void> => {
  // Include refuted values, because this Region refutes any cluster that is not in its configuration.
  const parameter = findHighestEpochValue(
    [...observation.published.values()].map((result) => valueOrUndefined(result) ?? getRefutedValue(result)),
  );
  if (deployment === undefined || parameter === undefined || parameter.primaryRegion === observation.localRegion)
    return;
  const { primaryRegion: region } = parameter;
  // Do not wait for an unresponsive Region, which cannot move clients back anyway.
  if (observation.groups.get(region)?.outcome !== 'answered') return;
  const configuredMember = valueOrUndefined(
    await topology.readMember(region, getReplicationGroupId(datastore, region)),
  );
  if (configuredMember === undefined || matchesEndpoints(parameter, configuredMember, parameter.tls)) return;
  const remoteDeployment = await attemptOrUnknown(() => functions.getDeploymentId(region));
  if (
    remoteDeployment.outcome !== 'answered' ||
    getConfigurationId(remoteDeployment.value) === getConfigurationId(deployment)
  )
    return;
  throw new DeploymentsDiffer(
    `${region} publishes ${getTargetHost(parameter)}, which does not match the configuration in ${observation.localRegion}. Clients will stay there until both Regions are deployed with the same configuration`,
  );
};

/** The format is `<configuration>/<code>`. See `getDeploymentFingerprint` in `infra/`. */
const getConfigurationId = (deployment: string): string | undefined => deployment.split('/')[0];
