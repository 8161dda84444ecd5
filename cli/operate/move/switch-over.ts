import type { Config } from '../../../functions/contract/config.ts';
import { parseLenient } from '../../../functions/contract/lenient-parse.ts';
import { RunState } from '../../../functions/contract/run-state.ts';
import { isDnsNameStale } from '../../../functions/publication/dns-advice.ts';
import { getDnsClientsAfterRun } from '../../../functions/publication/dns-clients.ts';
import { resolveDatastore } from '../../config/datastores.ts';
import { type CompletedRun, followRun } from '../../runs/follow-run.ts';
import { runToEnd } from '../../runs/run-to-end.ts';
import type { Request } from '../../runs/run-workflow.ts';
import {
  awaitResult,
  createStepReporter,
  describeResult,
  formatFollowing,
  formatStarting,
  type PrintDetail,
} from '../failover/follow-promotion.ts';
import type { GroupMove, MoveRow } from './move-row.ts';
import { getReason, type MoveRequest } from './request.ts';

/** Builds the input for one run. `expectedPrimary` prevents a repeated move from moving a datastore twice. Pure. */
export const buildSwitchoverInput = (
  request: MoveRequest,
  { name, from }: Pick<MoveRow, 'name' | 'from'>,
): Request => ({
  datastore: name,
  mode: 'switchover',
  expectedPrimary: from,
  reason: getReason(request),
  requestedBy: request.by,
  allowStaleDns: request.allowStaleDns,
});

/**
 * Starts a datastore's switchover, or follows the one that is in progress. `isClean` means that it is safe to start the
 * next ones. Does not throw `UsageError`.
 */
export const switchOver = async (
  { session, request }: GroupMove,
  { row, print }: { readonly row: MoveRow; readonly print: PrintDetail },
): Promise<{ readonly summary: string; readonly isClean: boolean }> => {
  const [{ region }, executionArn] = [request, row.switchover?.execution];
  const [pollMs, onStep] = [1000, createStepReporter(session, print)];
  print(executionArn ? formatFollowing(region) : formatStarting(region));
  const run = executionArn
    ? followRun(session, { executionArn, pollMs }, onStep)
    : runToEnd(session, { region, request: buildSwitchoverInput(request, row) }, { pollMs, onStep });
  const result = await awaitResult(run);
  const summary = describeResult(result, 'switchover');
  print(summary);
  if (result.kind !== 'ended' || result.outcome.outcome !== 'lossless') return { summary, isClean: false };
  const isClean =
    result.outcome.degraded.length === 0 || isStaleDnsAcceptable(await run, { config: session.config, request });
  return { summary, isClean };
};

/**
 * Whether the run updated everything except the DNS record, and either clients do not depend on the record or the
 * operator allowed stale DNS.
 */
const isStaleDnsAcceptable = (
  run: CompletedRun,
  { config, request }: { readonly config: Config; readonly request: MoveRequest },
): boolean => {
  const state = parseLenient(RunState, run.state);
  if (state?.verification?.differenceCodes?.join() !== 'RecordNotChanged') return false;
  const { record, takeover } = getDnsClientsAfterRun(state, resolveDatastore(config, state.run.datastore)[1]) ?? {};
  // The takeover Region deletes its flag when it is no longer the primary. The takeover name then resolves through the
  // DNS record.
  return request.allowStaleDns || !isDnsNameStale(takeover && takeover.state !== 'flagged' ? takeover : record);
};
