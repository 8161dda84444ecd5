import { advice } from '../../contract/advice.ts';
import { executionNameOf, isGdfDryRun } from '../../contract/execution-name.ts';
import type { Move } from '../../contract/page.ts';
import type { Region } from '../../contract/region.ts';
import type { CaughtError } from '../../contract/run-state.ts';
import type { Ports } from '../../ports.ts';
import { describeCaught, remedyOf } from '../../shared/errors.ts';
import { anotherError } from '../../shared/runbook-link.ts';

interface Unopened {
  /** The name of the state machine. */
  readonly workflow: string;
  readonly cache: string;
  readonly region: Region;
  readonly execution: string;
  readonly error: CaughtError | undefined;
  /** The rest of the request, apart from the cache. */
  readonly asked?: Readonly<Record<string, unknown>>;
  /** The cutover that the run would have made. */
  readonly move?: Move | undefined;
}

/** Pages a run that failed in its first step, and returns the execution's output. */
export const pageRefused = async (
  { pager }: Pick<Ports, 'pager'>,
  { workflow, cache, region, execution, error, asked, move }: Unopened,
) => {
  const reason = error ? describeCaught(error) : 'no error was reported';
  if (!isGdfDryRun(executionNameOf(execution)))
    await pager.page({
      kind: 'failed',
      datastore: cache,
      region,
      execution,
      headline: `${workflow} did not start`,
      clients: { state: 'unchecked' },
      move,
      todo: advice`Nothing was changed. ${remedyOf(error?.Error ?? '') ?? 'Start it again.'}`,
      facts: [reason],
      requests: [
        { why: 'To start it again', purpose: 'EndOutage', region, machine: workflow, input: { cache, ...asked } },
      ],
      about: [anotherError],
    });
  return { cache, outcome: 'failed' as const, reason, region };
};

export type Refused = Awaited<ReturnType<typeof pageRefused>>;
