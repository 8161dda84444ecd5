import { singleAttemptTopology } from '../aws/topology.ts';
import type { Settings } from '../contract/settings.ts';
import { WitnessRequest, type WitnessResponse } from '../contract/witness.ts';
import { toLambdaHandler } from '../middleware/lambda-handler.ts';
import { clock } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import type { Ports } from '../ports.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import type { CallResult, MemberView } from '../views.ts';

/**
 * Checks a Region's ElastiCache API from a Region without members, and checks the local API at the same time. If the
 * local API does not respond either, the result is unknown. Does not change anything.
 */
export const witness =
  ({ topology, clock }: Pick<Ports, 'topology' | 'clock'>, { region: localRegion }: Settings) =>
  async ({ region, replicationGroupId, role: isRoleRequested }: WitnessRequest): Promise<WitnessResponse> => {
    const [target, localResult] = await Promise.all([
      topology.readMember(region, replicationGroupId),
      // This replication group does not exist in this Region. The call only tests whether the API responds.
      topology.readMember(localRegion, replicationGroupId),
    ]);
    const role = isRoleRequested && valueOrUndefined(target)?.role;
    const verdict = evaluateApi(target, { localRegion, self: localResult });
    return { seenAt: clock.now().getTime(), region, ...verdict, ...(role && { role }) };
  };

const evaluateApi = (
  target: CallResult<MemberView>,
  { localRegion, self: localResult }: { localRegion: string; self: CallResult<MemberView> },
): Pick<WitnessResponse, 'api' | 'status' | 'detail'> => {
  if (target.outcome === 'answered')
    return { api: 'alive', status: target.value.status, detail: `the cluster is ${target.value.status}` };
  if (target.outcome === 'refused') return { api: 'alive', detail: `it responded with an error: ${target.detail}` };
  if (target.outcome === 'unknown') return { api: 'unknown', detail: target.detail };
  if (localResult.outcome === 'answered' || localResult.outcome === 'refused')
    return { api: 'dark', detail: `no response, although the same API in ${localRegion} responds: ${target.detail}` };
  return {
    api: 'unknown',
    detail: `no response, and none from the same API in ${localRegion} either: ${localResult.detail}`,
  };
};

export const witnessStep = step(WitnessRequest, { topology: singleAttemptTopology, clock }, witness);
export const handler = toLambdaHandler(witnessStep);
