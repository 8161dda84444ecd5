import { singleAttemptTopology } from '../aws/topology.ts';
import type { Settings } from '../contract/settings.ts';
import { WitnessRequest, type WitnessResponse } from '../contract/witness.ts';
import { deployed } from '../middleware/deployed.ts';
import { clock } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import type { CallResult, MemberView, Ports } from '../ports.ts';

/**
 * Checks a Region's ElastiCache API from a Region without members, and checks the local API at the same time. If the
 * local API does not respond either, the result is unknown. Does not change anything.
 */
export const witness =
  ({ topology, clock }: Pick<Ports, 'topology' | 'clock'>, { region: here }: Settings) =>
  async ({ region, replicationGroupId }: WitnessRequest): Promise<WitnessResponse> => {
    const [target, localResult] = await Promise.all([
      topology.readMember(region, replicationGroupId),
      // This replication group does not exist in this Region. The call only tests whether the API responds.
      topology.readMember(here, replicationGroupId),
    ]);
    return { seenAt: clock.now().getTime(), region, ...evaluateApi(target, { here, self: localResult }) };
  };

const evaluateApi = (
  target: CallResult<MemberView>,
  { here, self: localResult }: { here: string; self: CallResult<MemberView> },
): Pick<WitnessResponse, 'api' | 'status' | 'detail'> => {
  if (target.outcome === 'answered')
    return { api: 'alive', status: target.value.status, detail: `the cluster is ${target.value.status}` };
  if (target.outcome === 'refused') return { api: 'alive', detail: `it responded with an error: ${target.detail}` };
  if (target.outcome === 'unknown') return { api: 'unknown', detail: target.detail };
  if (localResult.outcome === 'answered' || localResult.outcome === 'refused')
    return { api: 'dark', detail: `no response, although the same API in ${here} responds: ${target.detail}` };
  return { api: 'unknown', detail: `no response, and none from the same API in ${here} either: ${localResult.detail}` };
};

export const witnessStep = step(WitnessRequest, { topology: singleAttemptTopology, clock }, witness);
export const handler = deployed(witnessStep);
