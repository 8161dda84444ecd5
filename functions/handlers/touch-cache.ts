import { listSpareClusters } from '../contract/backup-clusters.ts';
import { getKindTraits } from '../contract/kinds.ts';
import type { Settings } from '../contract/settings.ts';
import { sparesRequest, TouchRequest, type TouchResponse } from '../contract/touch.ts';
import { deployed } from '../middleware/deployed.ts';
import { clock } from '../middleware/runtime.ts';
import { type Invocation, step } from '../middleware/step.ts';
import { withPartTimeout } from '../redis/connections.ts';
import type { ConnectionContext } from '../redis/on-every-shard.ts';
import { cacheNetwork } from '../redis/real-network.ts';
import { resolveName, touchLocal, touchRemote } from '../redis/touch-cache.ts';
import { classifyCacheFailure } from '../shared/redis-errors.ts';

/**
 * Reads from and writes to the caches from inside their network. Does not call any AWS API. All parts run concurrently,
 * and each waits for at most 2 s. Anything that could not be observed is reported in the response, so only an invalid
 * request fails.
 */
export const touchCache =
  (surroundings: ConnectionContext, { region, config }: Settings) =>
  async (request: TouchRequest, { requestId }: Invocation): Promise<TouchResponse> => {
    const { local, remote, control, resolve } = request;
    const now = surroundings.clock.now;
    // This kind of cache has the heartbeat only for its backups. No caller, whatever its release, may mistake it for
    // data.
    const { needsProof: omitsHeartbeat } = getKindTraits({ ...config.backups?.[request.datastore] });
    const [localResult, remoteResult, controlResult, names] = await Promise.all([
      local &&
        touchLocal(surroundings, {
          target: local.target,
          task: { ...local, omitsHeartbeat, token: `${region}:${requestId}`, now },
        }),
      remote && touchRemote(surroundings, { target: remote.target, token: `${region}:${requestId}:remote` }),
      control && reachControl(surroundings, control),
      resolve && Promise.all(resolve.map((name) => resolveName(surroundings, name))),
    ]);
    const [, sparesCache] =
      Object.entries({ ...config.backups }).find(([name]) => sparesRequest(name).datastore === request.datastore) ?? [];
    return {
      seenAt: now().getTime(),
      ...(localResult && { local: localResult }),
      ...(remoteResult && { remote: remoteResult }),
      ...(controlResult && { control: controlResult }),
      ...(names && { names }),
      ...(resolve?.length === 0 && { datesMoves: true }),
      ...(sparesCache && { spares: [...listSpareClusters(sparesCache)] }),
    };
  };

const reachControl = async (
  surroundings: ConnectionContext,
  { host, port }: NonNullable<TouchRequest['control']>,
): Promise<NonNullable<TouchResponse['control']>> => {
  try {
    await withPartTimeout(surroundings, surroundings.network.reach(host, port));
    return { reach: 'alive' };
  } catch (error) {
    return { reach: classifyCacheFailure(error).reach };
  }
};

export const touchCacheStep = step(TouchRequest, { network: cacheNetwork, clock }, touchCache);
export const handler = deployed(touchCacheStep);
