import type { ShardReading } from '../../contract/touch.ts';
import { attemptOrUnknown, valueIfAnswered } from '../../shared/call-result.ts';
import { hasPath } from '../../state/io/touch-caches.ts';
import type { Observation } from '../../state/observation.ts';
import { publishedTarget } from '../../state/targets.ts';
import { replicationFindings, seemsBehind } from '../replication.ts';
import { isStandby, type ReadinessCheck, type ReadinessPorts } from './check.ts';

/**
 * Does not make any calls while replication keeps up. If the primary cannot be read, only heartbeats that arrive late
 * count as lag.
 */
export const checkReplication: ReadinessCheck = async (ports, input) => {
  const { observation, memory } = input;
  const mayBeBehind = isStandby(input) && seemsBehind(observation);
  const read = mayBeBehind ? await attemptOrUnknown(() => readPrimary(ports, observation)) : undefined;
  return replicationFindings(observation, {
    known: memory?.obstacles ?? [],
    primaryShards: valueIfAnswered(read) ?? [],
  });
};

const readPrimary = async (
  { functions, secrets }: ReadinessPorts,
  { here, name, datastore, localParameter }: Observation,
): Promise<readonly ShardReading[]> => {
  if (!localParameter || localParameter.doubt !== undefined) return [];
  const { primaryRegion: primary } = localParameter;
  const credentials = await secrets.credentials(name, primary);
  const target = publishedTarget(localParameter, { access: datastore.access, credentials });
  if (!target) return [];
  const remoteRegion = hasPath(datastore, { from: here, to: primary }) ? undefined : primary;
  const response = await functions.touch(
    name,
    { datastore: name, local: { target, beat: false, canary: false } },
    remoteRegion,
  );
  return response.local?.shards ?? [];
};
