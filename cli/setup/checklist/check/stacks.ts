import { CloudFormationClient } from '@aws-sdk/client-cloudformation';
import type { Config } from '../../../../functions/contract/config.ts';
import { listBackupEntries } from '../../../../functions/contract/default-backups.ts';
import { deploymentNames } from '../../../../functions/contract/deployment.ts';
import type { Region } from '../../../../functions/contract/region.ts';
import { getTakeover } from '../../../../functions/contract/takeover.ts';
import type { CallResult } from '../../../../functions/views.ts';
import { callWithTimeout } from '../../../aws/connect-to-aws.ts';
import { type DeployedState, isStackMissing } from '../../../aws/deployed.ts';
import type { Session } from '../../../aws/session.ts';
import { connectToStack } from '../../stacks/connect.ts';
import { describeStack, isInProgress, reviewStatus } from '../../stacks/read-stack.ts';
import { listDeployActions } from '../steps.ts';
import { type CheckContext, type Finding, toReadFinding } from './finding.ts';

/** What each member Region's `Reconcile` function says about its deployment. */
export type Deployments = ReadonlyMap<Region, CallResult<DeployedState>>;

interface ExpectedStack {
  readonly name: string;
  readonly region: Region;
  readonly isMember: boolean;
}

type StackRead = ExpectedStack & { readonly status: CallResult<string | undefined> };

/** Checks that every stack is complete and has the local configuration. The sandbox has no CloudFormation API. */
export const checkStacks = async (
  session: Session,
  { deployments, isSandbox }: { readonly deployments: Deployments; readonly isSandbox: boolean },
): Promise<readonly Finding[]> => {
  const stacks = await Promise.all(
    (isSandbox ? [] : listExpectedStacks(session.config)).map((stack) => readStatus(session, stack)),
  );
  const actions = isSandbox
    ? [{ instruction: 'Restart the sandbox with the same --config.' }]
    : listDeployActions(session);
  return evaluateStacks(session, { stacks, deployments }).map((finding) =>
    finding.state === 'missing' ? { actions, ...finding } : finding,
  );
};

/** Lists the stacks that `addFailoverStacks` creates, without loading the CDK. Pure. */
export const listExpectedStacks = (config: Config): readonly ExpectedStack[] =>
  Object.entries({
    '': config.regions,
    'copies-': listBackupEntries(config).flatMap(([, { replicationGroups }]) => Object.keys(replicationGroups)),
    'witness-': [config.witness ?? []].flat(),
    'takeover-': Object.values(config.datastores).flatMap((datastore) => getTakeover(datastore)?.region ?? []),
  }).flatMap(([kind, regions]) =>
    [...new Set(regions)].map((region) => ({
      name: `${deploymentNames(config).stem}-${kind}${region}`,
      region,
      isMember: kind === '',
    })),
  );

/** Uses the session's client, because a deployment's client would keep retrying a Region that is down. */
const readStatus = async (session: Session, stack: ExpectedStack): Promise<StackRead> => {
  const { name, region } = stack;
  const connection = {
    ...connectToStack(session, { target: session.target(region), name }),
    client: session.connect(CloudFormationClient, region),
  };
  return {
    ...stack,
    status: await callWithTimeout(session, region, async () => (await describeStack(connection))?.StackStatus),
  };
};

const evaluateStacks = (
  context: CheckContext,
  { stacks, deployments }: { readonly stacks: readonly StackRead[]; readonly deployments: Deployments },
): readonly Finding[] => {
  // Functions without our stack were deployed in a CDK stage or in the user's own stacks.
  const hasOtherNames = stacks.some(
    ({ isMember, region, status }) =>
      isMember && status.outcome === 'answered' && !status.value && deployments.get(region)?.outcome === 'answered',
  );
  const stackFindings = stacks.flatMap(({ name: subject, region, isMember, status }): readonly Finding[] => {
    if (status.outcome !== 'answered') return [toReadFinding(context, { region, ...status })];
    if (status.value && status.value !== reviewStatus) return evaluateStatus(subject, status.value);
    if (isMember) return [];
    return hasOtherNames
      ? [{ state: 'unknown', subject, detail: 'not found, but your CDK app uses its own stack names' }]
      : [{ state: 'missing', subject, detail: 'not deployed' }];
  });
  const functionFindings = [...deployments].flatMap(([region, read]): readonly Finding[] => {
    const subject = `${deploymentNames(context.config).stem}-${region}`;
    if (stackFindings.some((finding) => finding.subject === subject)) return [];
    if (isStackMissing(read)) return [{ state: 'missing', subject, detail: 'not deployed' }];
    if (read.outcome !== 'answered') return [toReadFinding(context, { region, ...read })];
    return read.value.isOther ? [{ state: 'missing', subject, detail: 'deployed with a different configuration' }] : [];
  });
  return [...functionFindings, ...stackFindings];
};

const evaluateStatus = (subject: string, status: string): readonly Finding[] => {
  if (/^(CREATE|UPDATE|IMPORT)_COMPLETE/.test(status)) return [];
  return isInProgress(status)
    ? [{ state: 'missing', subject, detail: `${status}. Wait until it ends`, actions: [] }]
    : [{ state: 'missing', subject, detail: `${status}. The stack's events show the cause` }];
};
