import type { Region } from '../contract/region.ts';
import type { ShardReading } from '../contract/touch.ts';
import { findShardState, isWritable } from '../decision/heartbeat.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { listLocalShards } from '../state/local-region.ts';
import type { Demotion, Observation } from '../state/observation.ts';
import { findLocalMember } from '../state/roles.ts';
import type { MemberView } from '../views.ts';

/*
 * The ElastiCache API may report an old primary as SECONDARY while its nodes still accept writes. Those writes are
 * discarded when the nodes are demoted. `role:master` is not conclusive, because a real secondary may also report it,
 * so a test write decides.
 */

/** Evaluates what a cluster's nodes report. A shard that is missing, paused or full proves nothing. */
export const evaluateDemotion = (shards: readonly ShardReading[], member: MemberView | undefined): Demotion => {
  const writableShards = shards.flatMap(({ shard, wrote }) => (wrote ? shard : []));
  const replicas = shards.filter(({ role, refusal }) => role === 'slave' || refusal === 'READONLY');
  return {
    writable: writableShards,
    isDone: member !== undefined && replicas.length >= Math.max(1, member.shards.length),
  };
};

/**
 * Whether a node of this secondary may still be a primary. A secondary that is being promoted also accepts writes, but
 * those writes are not lost. During a change, a node therefore only counts if it was previously the primary.
 */
export const mayStillBePrimary = (
  observation: Pick<Observation, 'localRegion' | 'datastore' | 'groups' | 'probe' | 'touchResult'>,
): boolean => {
  const { localRegion, groups, probe, touchResult } = observation;
  const view = valueOrUndefined(groups.get(localRegion));
  if (!view || findLocalMember(view, observation)?.role !== 'SECONDARY') return false;
  return listLocalShards(touchResult).some((shard) => {
    const shardState = findShardState(probe, shard);
    return (
      isWritable(shardState, shard) &&
      (view.status === 'available' || probe?.role === 'PRIMARY' || shardState?.wasPrimary)
    );
  });
};

/** Returns the Region that a failover replaced, until operators have been notified that it follows the new primary. */
export const getReplacedRegion = ({ incident: { outage } }: Pick<Observation, 'incident'>): Region | undefined =>
  outage?.told.at(-1)?.topic === 'over' ? outage.replaced : undefined;

/** Returns the replaced Region once it reports itself as SECONDARY and publishes this Region's endpoint. */
export const getRejoinedRegion = (
  observation: Pick<Observation, 'localRegion' | 'groups' | 'published' | 'incident'>,
): Region | undefined => {
  const { localRegion, groups, published } = observation;
  const region = getReplacedRegion(observation);
  if (region === undefined) return undefined;
  const member = valueOrUndefined(groups.get(region))?.members.find((candidate) => candidate.region === region);
  const remoteParameter = valueOrUndefined(published.get(region));
  return member?.role === 'SECONDARY' && remoteParameter?.primaryRegion === localRegion ? region : undefined;
};
