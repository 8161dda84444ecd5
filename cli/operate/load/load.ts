import type { Prompter } from '../../output/prompts.ts';
import { withInterruptWarning } from '../../output/terminal.ts';
import { warning } from '../../output/text.ts';
import { keepUsageError, UsageError } from '../../output/usage-error.ts';
import { addKeys, type LoadResult } from './add-keys.ts';
import { toJson } from './output/json.ts';
import { formatDryRunVerdict, formatPlanLines } from './output/plan-lines.ts';
import { formatKeys, type PlannedLoad } from './output/planned-load.ts';
import { formatRepeatHint, formatResultLines } from './output/result-lines.ts';
import { warnAboutUnknownLimit } from './output/warnings.ts';
import { planLoad } from './plan.ts';
import { withProgress } from './progress.ts';
import type { ConnectedLoad, Destination, LoadOptions } from './request.ts';
import { formatDestinationArguments, resolveRequest } from './resolve-request.ts';
import { parseSelection } from './selection.ts';
import { accessStrings } from './target/errors.ts';
import { connectToTarget, type Target } from './target/target.ts';

/** Runs `gdf load`, and returns the exit status. Throws `UsageError` only before any write. */
export const loadKeys = async (options: LoadOptions, prompter: Prompter): Promise<number> => {
  const selection = parseSelection(options);
  const { source, ...request } = await resolveRequest(options);
  const { destination, target, problem } = await connect(request.destination, options);
  // Without the cache, a load's dry run can still check the backup, but nothing can be compared.
  if (problem && (!options.dryRun || options.overwrite)) throw problem;
  try {
    const destinationArguments = destination ? formatDestinationArguments(destination, options) : '';
    const load = {
      source,
      destination,
      destinationArguments,
      selection,
      target,
      shards: target?.shards ?? [],
      problem,
    };
    // The plan's own lookups can already use up the cache's allowance.
    const unknownLimit = warnAboutUnknownLimit(load);
    if (unknownLimit) prompter.printMessage(warning(unknownLimit));
    const run = options.overwrite ? (await import('./repair/repair.ts')).repairKeys : addMissingKeys;
    return await run(load, options, prompter);
  } finally {
    target?.close();
  }
};

const addMissingKeys = async (connected: ConnectedLoad, options: LoadOptions, prompter: Prompter): Promise<number> => {
  const { source, destination, selection, target, problem } = connected;
  const { files } = source;
  const plan = await withProgress({ label: 'Checking', files }, (onBytes) =>
    planLoad({ files, selection, target, onBytes }),
  );
  const load = { ...connected, plan: { ...plan, problem: problem ?? plan.problem } };
  if (options.dryRun || !destination || !target) return printDryRun(load, { ...prompter, ...options });
  if (plan.problem) throw plan.problem;

  prompter.printMessage(...formatPlanLines(load, Date.now()));
  if (plan.missing > 0)
    await prompter.confirm(`This adds ${formatKeys(plan.missing)} to ${destination.name}.`, destination.name);
  const assertInUse = async (): Promise<void> => destination.cache?.assertInUse();
  const result = await withInterruptWarning(`The load is incomplete. ${formatRepeatHint(source)}`, () =>
    withProgress({ label: 'Loading', files }, (onBytes) => addKeys(plan, { target, selection, assertInUse, onBytes })),
  );
  if (options.output === 'json') prompter.printData(toJson(load, result));
  else prompter.print(...formatResultLines(load, result));
  return getExitStatus(result);
};

const connect = async (
  destination: Destination | UsageError,
  { timeout, overwrite }: LoadOptions,
): Promise<{ readonly destination?: Destination; readonly target?: Target; readonly problem?: UsageError }> => {
  if (destination instanceof UsageError) return { problem: destination };
  const options = { timeoutMs: timeout && timeout * 1000, accessString: accessStrings[overwrite ? 'repair' : 'load'] };
  const target = await connectToTarget(destination.endpoint, options).catch(keepUsageError);
  return target instanceof UsageError ? { destination, problem: target } : { destination, target };
};

const printDryRun = (
  load: PlannedLoad,
  { output, print, printData }: Prompter & Pick<LoadOptions, 'output'>,
): number => {
  if (output === 'json') printData(toJson(load));
  else print(...formatPlanLines(load, Date.now()), formatDryRunVerdict(load.plan));
  return getExitStatus(load.plan);
};

const getExitStatus = ({ problem, refused }: Pick<LoadResult, 'problem' | 'refused'>): number =>
  problem || refused.length > 0 ? 1 : 0;
