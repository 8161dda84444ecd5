import { listCacheClusters, listSpareClusters, type WithClusters } from '../contract/backup-clusters.ts';
import { getKindTraits } from '../contract/kinds.ts';
import type { Settings } from '../contract/settings.ts';
import { buildSparesRequest, type Target, TouchRequest, type TouchResponse } from '../contract/touch.ts';
import { toLambdaHandler } from '../middleware/lambda-handler.ts';
import { clock } from '../middleware/runtime.ts';
import { type Invocation, step } from '../middleware/step.ts';
import { closeClients } from '../redis/close-clients.ts';
import { withPartTimeout } from '../redis/connections.ts';
import type { ConnectionContext } from '../redis/on-every-shard.ts';
import { cacheNetwork } from '../redis/real-network.ts';
import { probeLocalCache, probeRemoteCache, resolveName, touchBaselines } from '../redis/touch-cache.ts';
import { isEndpointOf } from '../shared/host.ts';
import { classifyCacheFailure } from '../shared/redis-errors.ts';

/**
 * Reads from and writes to the caches from inside their network. Does not call any AWS API. All parts run concurrently,
 * and each waits for at most 2 s. Anything that could not be observed is reported in the response, so only an invalid
 * request fails.
 */
export const touchCache =
  (context: ConnectionContext, { region, config }: Settings) =>
  async (request: TouchRequest, { requestId }: Invocation): Promise<TouchResponse> => {
    const { local, remote, baseline, control, resolve, disconnect } = request;
    const now = context.clock.now;
    const cache = config.backups?.[request.datastore];
    // This kind of cache has the heartbeat only for its backups. No caller may mistake it for data.
    const { requiresRestoreTest: omitsHeartbeat, hasNodes } = getKindTraits({ ...cache });
    const mayHaveBaseline = cache !== undefined && hasNodes;
    const [localResult, remoteResult, baselineResult, controlResult, names, disconnectResult] = await Promise.all([
      local &&
        probeLocalCache(context, {
          target: local.target,
          task: { ...local, omitsHeartbeat, mayHaveBaseline, token: `${region}:${requestId}`, now },
        }),
      remote &&
        probeRemoteCache(context, { target: remote.target, mayHaveBaseline, token: `${region}:${requestId}:remote` }),
      baseline && touchBaselines(context, baseline),
      control && checkControlTarget(context, control),
      resolve && Promise.all(resolve.map((name) => resolveName(context, name))),
      disconnect && disconnectCache(context, { cache, ...disconnect }),
    ]);
    const [, sparesCache] =
      Object.entries({ ...config.backups }).find(
        ([name]) => buildSparesRequest(name).datastore === request.datastore,
      ) ?? [];
    // See `ReportedTimeout`.
    const omittedMembers = resolve ? {} : { timeout: undefined };
    return {
      seenAt: now().getTime(),
      ...(localResult && { local: { ...localResult, ...omittedMembers } }),
      ...(remoteResult && { remote: { ...remoteResult, ...omittedMembers } }),
      ...(baselineResult && { baseline: baselineResult }),
      ...(controlResult && { control: controlResult }),
      ...(names && { names }),
      ...(disconnectResult && { disconnect: disconnectResult }),
      ...(resolve?.length === 0 && { datesMoves: true }),
      ...(sparesCache && { spares: [...listSpareClusters(sparesCache)] }),
    };
  };

/** Many functions may invoke this one, so it cannot be made to disconnect the clients of a datastore or of another cache. */
const disconnectCache = async (
  context: ConnectionContext,
  { cache, target }: { readonly cache: WithClusters | undefined; readonly target: Target },
): Promise<NonNullable<TouchResponse['disconnect']>> =>
  cache && listCacheClusters(cache).some(({ id }) => isEndpointOf(id, target.host))
    ? closeClients(context, target)
    : { closed: 0, detail: `${target.host} is not a cluster of a cache under backups` };

const checkControlTarget = async (
  context: ConnectionContext,
  { host, port }: NonNullable<TouchRequest['control']>,
): Promise<NonNullable<TouchResponse['control']>> => {
  try {
    await withPartTimeout(context, context.network.checkTcp(host, port));
    return { reach: 'alive' };
  } catch (error) {
    return { reach: classifyCacheFailure(error).reachability };
  }
};

export const touchCacheStep = step(TouchRequest, { network: cacheNetwork, clock }, touchCache);
export const handler = toLambdaHandler(touchCacheStep);
