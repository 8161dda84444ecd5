import { getReplicationGroupId } from '../../contract/config-regions.ts';
import type { Region } from '../../contract/region.ts';
import type { ShardReading } from '../../contract/touch.ts';
import type { Ports } from '../../ports.ts';
import { attemptOrUnknown, valueOrUndefined } from '../../shared/call-result.ts';
import { readByRegion } from '../../state/io/by-region.ts';
import { hasNetworkPath } from '../../state/io/touch-caches.ts';
import type { Demotion, Observation } from '../../state/observation.ts';
import { buildLocalTarget } from '../../state/targets.ts';
import { getObservedPause } from '../../state/write-pause.ts';
import { evaluateDemotion, getRejoinedRegion, mayStillBePrimary } from '../demotion.ts';

type DemotionPorts = Pick<Ports, 'functions' | 'secrets' | 'topology'>;

/** Adds what the nodes of old primaries report. Normally there are none, and no call is sent. Never rejects. */
export const withDemotions = async (ports: DemotionPorts, observation: Observation): Promise<Observation> => {
  const regions = [
    mayStillBePrimary(observation) ? observation.localRegion : [],
    getRejoinedRegion(observation) ?? [],
  ].flat();
  const demotions = await readByRegion(regions, (region) =>
    attemptOrUnknown(() => queryNodes(ports, observation, region)),
  );
  return { ...observation, demotions };
};

const queryNodes = async (
  { functions, secrets, topology }: DemotionPorts,
  observation: Observation,
  region: Region,
): Promise<Demotion> => {
  const { localRegion, name, datastore, member: localMember } = observation;
  const pause = region === localRegion ? getObservedPause(observation) : undefined;
  // A paused node is still a primary, and would accept its waiting writes as soon as the pause ended.
  if (pause) return { writable: pause.nodes.map(({ shard }) => shard), isDone: false };
  const member = valueOrUndefined(
    region === localRegion ? localMember : await topology.readMember(region, getReplicationGroupId(datastore, region)),
  );
  const credentials = await secrets.credentials(name, region);
  const target = member && buildLocalTarget(member, { access: datastore.access, credentials });
  if (!target) return evaluateDemotion([], member);
  const delegateRegion = hasNetworkPath(datastore, { from: localRegion, to: region }) ? undefined : region;
  const read = async ({ canary }: { readonly canary: boolean }): Promise<readonly ShardReading[]> => {
    const response = await functions.touchCache(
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
