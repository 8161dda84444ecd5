import { connectToAws, createCallTimeout } from '../aws/connect-to-aws.ts';
import { assertWritable, outputConfig } from './config-file.ts';
import { draftConfig } from './draft-config.ts';
import { type InitOptions, parseInitOptions } from './init-options.ts';
import { reviewConfig } from './review-config.ts';
import { printSummary } from './summary.ts';

/** Longer than for other commands, because a large account returns many pages and `init` is not urgent. */
const minTimeoutSeconds = 15;

/**
 * Writes a configuration for the account's caches, even if some resources could not be read. Returns the exit status,
 * which is 1 if the user must complete the file.
 */
export const writeConfig = async (options: InitOptions, names: readonly string[]): Promise<number> => {
  const request = parseInitOptions(options, names);
  if (!request.dryRun) assertWritable(request.to);
  const aws = {
    ...(await connectToAws(request, [request.region])),
    withTimeout: createCallTimeout(Math.max(minTimeoutSeconds, request.timeout ?? 0)),
  };
  const draft = await draftConfig(aws, request);
  const review = await reviewConfig(aws, { request, draft, config: draft.config });
  outputConfig(review);
  printSummary(review);
  return review.problems.length > 0 ? 1 : 0;
};
