import type { Config } from '../../../functions/contract/config.ts';
import { names as machines } from '../../../functions/contract/names.ts';
import type { ProposedCutover } from '../../../functions/paging/lead/split-warning.ts';
import { getOfferedCutover } from '../../../functions/paging/lead/split-warning.ts';
import { gdfMoveCommand } from '../../../functions/paging/pages/cluster-commands.ts';
import { openSession } from '../../aws/session.ts';
import { selectCaches } from '../../config/datastores.ts';
import { readSplitWarning } from '../../inspect/services/read-split-warning.ts';
import { formatForTerminal } from '../../output/format-advice.ts';
import { createPrompter } from '../../output/prompts.ts';
import { requireRegionOf } from '../../output/require-one-of.ts';
import { terminal } from '../../output/terminal.ts';
import { UsageError } from '../../output/usage-error.ts';
import { checkRequest, toOptionName } from '../../runs/check-request.ts';
import { checkRestoreOptions } from '../restore/restore-cache.ts';
import { type Batch, type BatchRow, getBatchMode, rebuildBatchCommand } from './batch.ts';
import {
  describeBatchChange,
  formatBatchLines,
  summariseBatchPlans,
  summariseBatchResults,
  toBatchJson,
} from './batch-lines.ts';
import { formatSuggestions } from './notes.ts';
import { type NamedCache, planBatch } from './plan-batch.ts';
import { runBatch } from './run-batch.ts';
import { suggestCacheStatus } from './select.ts';

/**
 * Restores or tests several caches with regular runs, after showing the dry runs and prompting once. No state is
 * stored, and a repeated command finds the runs that an earlier one started. Returns the exit status.
 */
export const restoreBatch = async (batch: Batch): Promise<number> => {
  checkBatch(batch);
  const session = await openSession(batch);
  const isJson = session.output === 'json';
  const print = isJson ? terminal.printMessage : terminal.print;
  const formatTable = (rows: readonly BatchRow[], title: 'DRY RUN' | 'RESULT') =>
    rows.length > 0 ? formatBatchLines(session, { batch, rows, title, now: Date.now() }) : [];
  const printSummary = (rows: readonly BatchRow[], text: string): number => {
    const ok = rows.every((row) => row.ok);
    print({ text, style: ok ? 'strong' : 'warn' });
    if (isJson) terminal.printData(toBatchJson(session, rows));
    return ok ? 0 : 1;
  };

  const plans = await planBatch(session, batch, resolveCaches(session.config, batch));
  const hasPlannedRuns = plans.some(({ outcome }) => outcome === 'planned');
  const splitWarning = hasPlannedRuns ? await readSplitWarning(session, getBatchCutover(batch, plans)) : [];
  const planLines = [...formatTable(plans, 'DRY RUN'), ...splitWarning];
  if (batch.dryRun || !plans.some(({ run }) => run)) {
    print(
      ...planLines,
      ...formatSuggestions(session, hasPlannedRuns ? [['To start', rebuildBatchCommand(batch)]] : []),
    );
    return printSummary(plans, summariseBatchPlans(batch, plans));
  }
  terminal.printMessage(...planLines);
  const { confirm } = createPrompter(batch.yes || batch.request.test ? { yes: true } : {});
  if (hasPlannedRuns) await confirm(describeBatchChange(batch, plans), 'all');
  const results = await runBatch(session, batch, plans);
  print('', ...formatTable(results.map(withoutStaleAdvice), 'RESULT'));
  return printSummary(results, summariseBatchResults(session, batch, results));
};

/** Throws `UsageError` with the `gdf move` command for these caches, because `--fresh` would leave datastores behind. */
export const rejectFreshBatch = async (batch: Batch): Promise<never> => {
  const { names, region = 'REGION', request } = batch;
  const move = gdfMoveCommand(names, { region, reason: request.reason, by: request.requestedBy, dryRun: true });
  const command = formatForTerminal(await openSession(batch), move);
  throw new UsageError(`--fresh applies to a single cache. To move several to another Region, run: ${command}`);
};

/** The caches whose clients the batch would move. A skipped cache stays where it is. */
const getBatchCutover = (batch: Batch, plans: readonly BatchRow[]): ProposedCutover => {
  const mode = getBatchMode(batch);
  const rows = plans.filter(({ run, isIsolated }) =>
    mode === 'restore' ? run && !isIsolated : run && mode === 'existing',
  );
  return {
    moves: new Map(rows.flatMap(({ name, region }) => (region === undefined ? [] : [[name, region] as const]))),
    outage: getOfferedCutover(...rows.flatMap(({ page }) => page ?? [])).outage,
  };
};

/**
 * Drops the advice for a cache that was skipped before the runs, which can take hours. By now, clients may be using the
 * cluster that was blocking it.
 */
const withoutStaleAdvice = (row: BatchRow): BatchRow =>
  row.outcome === 'skipped' && !row.needsCutover
    ? { ...row, page: undefined, notes: [], suggestions: [suggestCacheStatus(row)] }
    : row;

const checkBatch = (batch: Batch): void => {
  const { request } = batch;
  const singleCacheOption = ['backup', 'clusterId', 'nodeType'].find((member) => request[member] !== undefined);
  if (singleCacheOption)
    throw new UsageError(
      `${toOptionName(singleCacheOption)} applies to a single cache: specify only that cache, or omit the option`,
    );
  checkRestoreOptions(batch);
};

/** Throws `UsageError` for an error in the command itself, which would affect every cache. */
const resolveCaches = (config: Config, { all, names, region, request }: Batch): readonly NamedCache[] => {
  const caches = selectCaches(config, { all, names });
  const regions = new Set(caches.flatMap(([, cache]) => Object.keys(cache.replicationGroups)));
  if (region !== undefined) requireRegionOf('these caches', region, [...regions]);
  checkRequest(machines.restore, { cache: caches[0]?.[0], ...request });
  return caches;
};
