import { deploymentNames } from '../../../functions/contract/deployment.ts';
import type { Region } from '../../../functions/contract/region.ts';
import type { Session } from '../../aws/session.ts';
import { type Files, serialiseTemplate, synthesiseExport } from '../export/export-files.ts';
import { revisionParameter } from '../export/export-index.ts';
import { hasBucket } from '../stacks/code-bucket.ts';
import { connectToStack } from '../stacks/connect.ts';
import { deployStack, type StackRequest } from '../stacks/deploy-stack.ts';
import { afterChange, deployOrExplain } from '../stacks/explain.ts';
import { verifyAccount } from '../stacks/ownership.ts';
import { readStack, type Template } from '../stacks/read-stack.ts';
import { printProgress, settleStack } from '../stacks/wait.ts';
import { getRevision, type StackState } from './plan.ts';
import { buildImportTemplate, listNewBuckets } from './retained-buckets.ts';

type DeployableStack = StackState & { readonly code: Files };

/**
 * Builds the stacks of these Regions in deployment order, and reads what is deployed. Except in a dry run, it first waits
 * for operations in progress, because their result determines the plan. Changes nothing. Throws `UsageError`.
 */
export const readStackStates = async (
  session: Session,
  { regions, isDryRun }: { readonly regions: readonly Region[]; readonly isDryRun: boolean },
): Promise<readonly DeployableStack[]> => {
  await Promise.all(regions.map((region) => verifyAccount(session, session.target(region))));
  const { index, files } = await synthesiseExport(session.config);
  const selected = index.stacks.filter(({ region }) => regions.includes(region));
  return Promise.all(
    selected.map(({ name, region, template: file, functions }) => {
      const target = session.target(region);
      return deployOrExplain(target, async () => {
        if (!isDryRun) await settleStack(connectToStack(session, { target, name }));
        const template: Template = JSON.parse(new TextDecoder().decode(files.get(file)));
        const deployed = await readStack(session, { target, name });
        const retainedBuckets: string[] = [];
        for (const bucket of listNewBuckets({ template, deployed }))
          if (await hasBucket(session, { target, bucket })) retainedBuckets.push(bucket);
        const code = new Map([...files].filter(([key]) => functions.includes(key)));
        return { name, region, template, deployed, retainedBuckets, code };
      });
    }),
  );
};

/** Deploys one stack at a time, so that a faulty change stops before the next Region. Throws `UsageError`. */
export const deployStacks = async (session: Session, stacks: readonly DeployableStack[]): Promise<void> => {
  for (const [position, request] of stacks.flatMap((stack) => listRequests(session, stack)).entries()) {
    if (request.importsExisting) printProgress(request.name, 'importing the retained bucket first');
    const deploy = () => deployStack(session, request);
    await (position === 0 ? deploy() : afterChange(deploy));
  }
};

const listRequests = ({ config, target }: Session, stack: DeployableStack): readonly StackRequest[] => {
  const toRequest = (template: Template): StackRequest => ({
    target: target(stack.region),
    name: stack.name,
    template: String(serialiseTemplate(template)),
    parameters: { [revisionParameter]: getRevision(template) },
    codeBucket: deploymentNames(config).codeBucket(stack.region),
    // The templates tag each resource. A stack's tags would also reach types that some Regions cannot tag.
    bucketTags: config.tags,
  });
  const request = { ...toRequest(stack.template), code: stack.code };
  if (stack.retainedBuckets.length === 0) return [request];
  return [{ ...toRequest(buildImportTemplate(stack)), importsExisting: true }, request];
};
