import { describeWriteCount, formatWriteCalls } from '../../../functions/backups/restore/write-count.ts';
import { adviseOnStoppedWrites } from '../../../functions/backups/situation/stranded-writes.ts';
import { type Advice, withSeverity } from '../../../functions/contract/advice.ts';
import type { Cluster } from '../../../functions/contract/backup-clusters.ts';
import { parseLenient } from '../../../functions/contract/lenient-parse.ts';
import { names } from '../../../functions/contract/names.ts';
import { RestoreReport } from '../../../functions/contract/restore.ts';
import type { WriteCount } from '../../../functions/contract/write-count.ts';
import { attempt, valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { terminal } from '../../output/terminal.ts';
import { runToEnd } from '../../runs/run-to-end.ts';
import { withoutStepOutput } from '../../runs/run-workflow.ts';
import { backupWorkflow } from '../backup/back-up-cache.ts';
import { backUpOldCluster } from '../backup/back-up-old-cluster.ts';
import type { MoveResult } from './move.ts';
import { withoutRestartAdvice } from './move-lines.ts';
import { buildRestoreInput, type MoveContext } from './steps.ts';

export type FinishedMove = Pick<MoveContext, 'session' | 'name' | 'state' | 'to'>;

export interface LastCount {
  readonly outcome: 'none' | 'written' | 'unknown';
  readonly facts: readonly [Advice, ...Advice[]];
}

/**
 * Counts the writes to the old cluster once more, just before the writers may start, because it still accepts writes
 * after the cutover. If there are any, it backs that cluster up. Never rejects.
 */
export const countLateWrites = async (move: FinishedMove): Promise<LastCount> => {
  const writes = await count(move);
  if (writes?.outcome === 'none')
    return { outcome: 'none', facts: [withSeverity('routine', `No writes were lost: ${describeWriteCount(writes)}.`)] };
  if (writes?.outcome !== 'written') {
    const text = `No writes were lost up to the cutover, but gdf could not count those to the old cluster afterwards${writes ? `: ${writes.reason}` : ''}.`;
    return { outcome: 'unknown', facts: [withSeverity('warning', text)] };
  }
  const loss = `${writes.source.id} has received writes since its last backup (${formatWriteCalls(writes.calls)}). They are not in ${move.to.id}.`;
  // Once the backup has started, a repeated command does not find these writes again, so they are reported first.
  terminal.printMessage('', { text: `${loss} Backing it up.`, style: 'warn' });
  return { outcome: 'written', facts: [withSeverity('loss', loss), ...(await backUp(move, writes.source))] };
};

/** Adds the last count to a completed move. A load skips any key that a writer has created in the meantime. Pure. */
export const withLastCount = (result: MoveResult, { outcome, facts }: LastCount): MoveResult =>
  outcome === 'none'
    ? { ...result, facts: [...facts, ...(result.facts ?? [])] }
    : {
        outcome: 'failed',
        summary:
          'The clients have moved, but the old cluster may have writes that the new one lacks. Load any that you need, restart your clients, and only then start your writers.',
        facts: [...facts, ...withoutRestartAdvice(result)],
      };

const count = async (move: FinishedMove): Promise<WriteCount | undefined> => {
  const request = buildRestoreInput({ ...move, request: {} }, { existing: true, dryRun: true });
  const run = await attempt(() =>
    runToEnd(move.session, { region: move.to.region, request }, { stateMachine: names.restore }),
  );
  return parseLenient(RestoreReport, valueOrUndefined(run)?.end.output)?.writes;
};

/** Several caches may be backed up at once. */
const pollMs = 5000;

const backUp = async ({ session, name, state }: FinishedMove, cluster: Cluster): Promise<readonly Advice[]> => {
  const workflow = withoutStepOutput(backupWorkflow, pollMs);
  const result = await attempt(() =>
    backUpOldCluster(session, { namedCache: [name, state.cache], cluster, isCounted: true, workflow }, () => {}),
  );
  const { advice = [] } = { ...valueOrUndefined(result) };
  return advice.length > 0 ? advice : [adviseOnStoppedWrites(name, { ...cluster, backup: undefined, lastAt: 0 })];
};
