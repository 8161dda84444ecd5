import type { ShardReading } from '../../contract/touch.ts';
import { attemptOrUnknown, valueOrUndefined } from '../../shared/call-result.ts';
import { hasNetworkPath } from '../../state/io/touch-caches.ts';
import type { Observation } from '../../state/observation.ts';
import { buildPublishedTarget } from '../../state/targets.ts';
import { listReplicationFindings, mayBeLagging } from '../replication.ts';
import { isStandby, type ReadinessCheck, type ReadinessPorts } from './check.ts';

/**
 * Does not make any calls while replication keeps up. If the primary cannot be read, only heartbeats that arrive late
 * count as lag.
 */
export const checkReplication: ReadinessCheck = async (ports, input) => {
  const { observation, state: previousState } = input;
  const shouldReadPrimary = isStandby(input) && mayBeLagging(observation);
  const result = shouldReadPrimary ? await attemptOrUnknown(() => readPrimary(ports, observation)) : undefined;
  return listReplicationFindings(observation, {
    previousBlockers: previousState?.obstacles ?? [],
    primaryShards: valueOrUndefined(result) ?? [],
  });
};

const readPrimary = async (
  { functions, secrets }: ReadinessPorts,
  { localRegion, name, datastore, localParameter }: Observation,
): Promise<readonly ShardReading[]> => {
  if (!localParameter || localParameter.doubt !== undefined) return [];
  const { primaryRegion: primary } = localParameter;
  const credentials = await secrets.credentials(name, primary);
  const target = buildPublishedTarget(localParameter, { access: datastore.access, credentials });
  if (!target) return [];
  const remoteRegion = hasNetworkPath(datastore, { from: localRegion, to: primary }) ? undefined : primary;
  const response = await functions.touchCache(
    name,
    { datastore: name, local: { target, beat: false, canary: false } },
    remoteRegion,
  );
  return response.local?.shards ?? [];
};
