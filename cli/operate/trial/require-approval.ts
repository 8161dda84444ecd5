import { DeleteParameterCommand, SSMClient } from '@aws-sdk/client-ssm';
import { parameters } from '../../../functions/aws/parameters.ts';
import { deploymentNames } from '../../../functions/contract/deployment.ts';
import type { Automation } from '../../../functions/contract/policy.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { getEffectiveAutomation } from '../../../functions/state/automation-switch.ts';
import { callWithTimeout } from '../../aws/connect-to-aws.ts';
import type { Session } from '../../aws/session.ts';
import { mutateOrExplain } from '../../output/failure.ts';
import { terminal } from '../../output/terminal.ts';
import { formatCompactTime } from '../../output/text.ts';

interface ApprovalModeOptions {
  readonly name: string;
  readonly region: Region;
  readonly configured: Automation;
  readonly requestedBy: string;
  /** How long the switch remains in effect if gdf exits before deleting it. */
  readonly ms: number;
}

/**
 * Runs `operation` while a Region's automation is set to require approval. With `auto`, a game day outage would need a
 * client alarm, but a test datastore has no clients. An existing switch that already restricts automation is left
 * unchanged.
 */
export const withApprovalRequired = async <T>(
  session: Session,
  options: ApprovalModeOptions,
  operation: () => Promise<T>,
): Promise<T> => {
  const { name, region, configured: configuredMode, requestedBy, ms: durationMs } = options;
  const port = parameters(session.world(region));
  const Name = deploymentNames(session.config).switchParameter(name);
  const read = () => session.withTimeout(region, port.read(region, Name));
  if (getEffectiveAutomation(configuredMode, { read: await read(), now: new Date() }).automation !== 'auto')
    return operation();
  const until = new Date(Date.now() + durationMs).toISOString();
  const value = JSON.stringify({ automation: 'approve', reason: 'a trial', by: requestedBy, until });
  const expiryNotice = `The automation switch in ${region} expires at ${formatCompactTime(until, Date.now())}.`;
  await mutateOrExplain(session.target(region), expiryNotice, () => port.write(Name, value));
  terminal.printMessage(`Automation in ${region} is set to approve for this outage. ${expiryNotice}`);
  try {
    return await operation();
  } finally {
    // Someone may have paused automation in the meantime.
    if (valueOrUndefined(await read())?.value === value)
      await callWithTimeout(session, region, () =>
        session.connect(SSMClient, region).send(new DeleteParameterCommand({ Name })),
      );
  }
};
