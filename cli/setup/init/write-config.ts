import { connectToAws } from '../../aws/connect-to-aws.ts';
import { createCallTimeout } from '../../aws/timeouts.ts';
import { terminal } from '../../output/terminal.ts';
import { bootstrapDraft, showBootstrapPlan } from '../bootstrap/bootstrap-draft.ts';
import { parseBootstrapOptions } from '../bootstrap/options.ts';
import { toStackDocuments } from '../bootstrap/stacks.ts';
import { withDatastoreBackups } from '../draft/datastore-backups.ts';
import { draftConfig } from '../draft/draft-config.ts';
import { type InitOptions, parseInitOptions } from '../draft/init-options.ts';
import { readConfiguredRegion } from '../draft/partition.ts';
import { assertWritable, outputConfig } from './config-file.ts';
import { reviewConfig } from './review-config.ts';
import { printSummary } from './summary.ts';

/** Longer than for other commands, because a large account returns many pages and `init` is not urgent. */
const minTimeoutSeconds = 15;

/**
 * Writes a configuration for the account's caches, even if some resources could not be read. Returns the exit status,
 * which is 1 if the user must complete the file, or apply the bootstrap module first.
 */
export const writeConfig = async (options: InitOptions, names: readonly string[]): Promise<number> => {
  const request = parseInitOptions(options, names, await readConfiguredRegion(options));
  const bootstrap = parseBootstrapOptions(options);
  if (!request.dryRun) assertWritable(request.to);
  const aws = {
    ...(await connectToAws(request, [request.region])),
    withTimeout: createCallTimeout(Math.max(minTimeoutSeconds, request.timeout ?? 0)),
  };
  const draft = await draftConfig(aws, request);
  if (bootstrap?.dryRun) {
    const { stacks } = await showBootstrapPlan(aws, { draft, request: bootstrap });
    if (request.output === 'json') terminal.printData({ stacks: toStackDocuments(stacks) });
    terminal.printMessage('This was a dry run. Nothing was created, and no file was written.');
    return 0;
  }
  const result = bootstrap ? await bootstrapDraft(aws, { draft, request: bootstrap }) : { config: draft.config };
  if ('pending' in result) {
    if (request.output === 'json') terminal.printData({ stacks: toStackDocuments(result.pending.stacks) });
    return 1;
  }
  const review = await reviewConfig(aws, { request, draft, config: withDatastoreBackups(result.config, draft) });
  outputConfig(review);
  printSummary(review);
  return review.problems.length > 0 ? 1 : 0;
};
