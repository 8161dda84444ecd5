import { getReplicationGroupId } from '../../contract/config-regions.ts';
import type { Region } from '../../contract/region.ts';
import type { ShardReading } from '../../contract/touch.ts';
import type { Ports } from '../../ports.ts';
import { attemptOrUnknown, valueIfAnswered } from '../../shared/call-result.ts';
import { byRegion } from '../../state/io/by-region.ts';
import { hasPath } from '../../state/io/touch-caches.ts';
import type { Demotion, Observation } from '../../state/observation.ts';
import { localTarget } from '../../state/targets.ts';
import { evaluateDemotion, mayBeUndemoted, returnedRegion } from '../demotion.ts';

type DemotionPorts = Pick<Ports, 'functions' | 'secrets' | 'topology'>;

/** Adds what the nodes of old primaries report. Normally there are none, and no call is sent. Never rejects. */
export const withDemotions = async (ports: DemotionPorts, observation: Observation): Promise<Observation> => {
  const regions = [mayBeUndemoted(observation) ? observation.here : [], returnedRegion(observation) ?? []].flat();
  const demotions = await byRegion(regions, (region) => attemptOrUnknown(() => queryNodes(ports, observation, region)));
  return { ...observation, demotions };
};

const queryNodes = async (
  { functions, secrets, topology }: DemotionPorts,
  { here, name, datastore, member: own }: Observation,
  region: Region,
): Promise<Demotion> => {
  const member = valueIfAnswered(
    region === here ? own : await topology.readMember(region, getReplicationGroupId(datastore, region)),
  );
  const credentials = await secrets.credentials(name, region);
  const target = member && localTarget(member, { access: datastore.access, credentials });
  if (!target) return evaluateDemotion([], member);
  const delegateRegion = hasPath(datastore, { from: here, to: region }) ? undefined : region;
  const read = async ({ canary }: { readonly canary: boolean }): Promise<readonly ShardReading[]> => {
    const response = await functions.touch(
      name,
      { datastore: name, local: { target, beat: false, canary } },
      delegateRegion,
    );
    return response.local?.shards ?? [];
  };
  // ElastiCache closes a connection that writes to a replica, so the roles are first read without a write.
  const shards = await read({ canary: false });
  return evaluateDemotion(shards.every(({ role }) => role === 'slave') ? shards : await read({ canary: true }), member);
};
