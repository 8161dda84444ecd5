import type { Config } from '../../../functions/contract/config.ts';
import { Outcome } from '../../../functions/contract/execution.ts';
import { parseLenient } from '../../../functions/contract/lenient-parse.ts';
import { RunState } from '../../../functions/contract/run-state.ts';
import { isDnsNameStale } from '../../../functions/publication/dns-advice.ts';
import { getDnsClientsAfterRun } from '../../../functions/publication/dns-clients.ts';
import { resolveDatastore } from '../../config/datastores.ts';
import type { CompletedRun } from '../../runs/follow-run.ts';
import { describeRunFailure } from '../../runs/run-to-end.ts';
import type { EvacuationRequest } from './request.ts';

/** The result of the evacuation for one datastore. */
export type EvacuationRunResult =
  | {
      readonly kind: 'ended';
      readonly execution: string;
      readonly outcome: Outcome;
      /**
       * The run updated everything except the DNS record. That is acceptable, because clients do not depend on the
       * record or the operator allowed stale DNS.
       */
      readonly isRecordExcused?: true;
    }
  | { readonly kind: 'failed'; readonly execution?: string; readonly failure: string }
  /** gdf does not know whether the run started or how it ended. */
  | { readonly kind: 'unknown'; readonly failure: string }
  /** Another run started first or is waiting for approval. */
  | { readonly kind: 'skipped'; readonly isAsking: boolean };

interface Context {
  readonly config: Config;
  readonly request: EvacuationRequest;
}

export const toRunResult = (run: CompletedRun, context: Context): EvacuationRunResult => {
  const outcome = parseLenient(Outcome, run.end.output);
  if (outcome)
    return {
      kind: 'ended',
      execution: run.arn,
      outcome,
      ...(isStaleDnsAcceptable(run, context) && { isRecordExcused: true }),
    };
  const failure = describeRunFailure(run);
  return run.end.status === 'SUCCEEDED'
    ? { kind: 'unknown', failure }
    : { kind: 'failed', execution: run.arn, failure };
};

const isStaleDnsAcceptable = (run: CompletedRun, { config, request }: Context): boolean => {
  const state = parseLenient(RunState, run.state);
  if (state?.verification?.differenceCodes?.join() !== 'RecordNotChanged' || request.failover) return false;
  const { record, takeover } = getDnsClientsAfterRun(state, resolveDatastore(config, state.run.datastore)[1]) ?? {};
  // The takeover Region deletes its flag when it is no longer the primary. The takeover name then resolves through the
  // DNS record.
  return request.allowStaleDns || !isDnsNameStale(takeover && takeover.state !== 'flagged' ? takeover : record);
};

/** Whether a switchover went well enough that it is safe to start the next ones. Pure. */
export const isCleanSwitchover = (result: EvacuationRunResult): boolean =>
  result.kind === 'ended' &&
  result.outcome.outcome === 'lossless' &&
  (result.outcome.degraded.length === 0 || result.isRecordExcused === true);
