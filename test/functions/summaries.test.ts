import { expect, test } from '@jest/globals';
import { formatBackupSummary, formatRestoreSummary } from '../../functions/backups/summary.ts';
import type { BackupReport } from '../../functions/contract/backup-run.ts';
import type { Outcome } from '../../functions/contract/execution.ts';
import type { GameDayReport } from '../../functions/contract/game-day.ts';
import type { RestoreReport } from '../../functions/contract/restore.ts';
import type { RunState } from '../../functions/contract/run-state.ts';
import { withSummary } from '../../functions/contract/summary.ts';
import { summariseOutcome } from '../../functions/failover/summary.ts';
import { formatGameDaySummary } from '../../functions/game-day/summary.ts';
import { assessmentOf } from '../support/evidence.ts';
import { aFence } from '../support/fence.ts';
import { aRun } from '../support/run.ts';
import { instant, now, west } from '../support/sessions.ts';

const ended = { datastore: 'sessions', region: west, reason: 'r', closedAt: instant(now), degraded: [] };
const summariseRun = (outcome: Partial<Outcome>, state: object = {}): string =>
  summariseOutcome({ ...ended, outcome: 'lossy', objections: [], ...outcome }, { run: aRun(), ...state } as RunState);
const publishing = (host: object) => ({ publication: [{ record: { ...host, port: 6379 } }] });
const summariseRestore = (report: Partial<RestoreReport>): string =>
  formatRestoreSummary({ ...ended, cache: 'catalog', obstacles: [], ...report } as RestoreReport);
const summariseGameDay = (report: Partial<GameDayReport>): string =>
  formatGameDaySummary({ ...ended, ...report } as GameDayReport);

test.each([
  [
    summariseRestore({
      outcome: 'held',
      nextRuns: [{ label: 'To move', stateMachine: 'restore', region: west, input: {} }],
    }),
    "The run stopped without moving the clients of catalog; 'nextRuns' has the input for the next step.",
  ],
  [
    summariseRun({}, publishing({ primary: 'a.example' })),
    'sessions at a.example:6379, but writes may have been lost.',
  ],
  [summariseRun({ outcome: 'lossless' }, publishing({ configuration: 'c.example' })), 'c.example:6379, and no ack'],
  [summariseRun({}, { verification: { fence: aFence } }), 'but it could not be confirmed that no write is lost.'],
  [summariseRun({ degraded: ['DNS'] }), 'what did not work.'],
  [summariseRun({ outcome: 'held', heldBy: 'Unanswered' }), 'stopped (Unanswered) without changing anything.'],
  [
    summariseRun({ outcome: 'planned', objections: [{ guard: 'CoolingDown', reason: 'r' }] }),
    'would stop (CoolingDown).',
  ],
  [summariseRun({ outcome: 'planned' }, { assessment: assessmentOf() }), 'would make us-west-2 the primary.'],
  [formatBackupSummary({ cache: 'catalog', region: west, outcome: 'skipped' } as BackupReport), 'No backup'],
  [summariseRestore({ outcome: 'restored', endpoint: 'a.example', degraded: ['DNS'] }), "a.example; 'degraded'"],
  [summariseRestore({ outcome: 'planned', obstacles: ['no backup'] }), 'would stop or fail.'],
  [
    summariseRestore({ outcome: 'planned', findings: [{ reason: 'RestoreDiffers' }] as never }),
    'begins with a warning.',
  ],
  [summariseGameDay({ verdict: 'failed', primary: west }), 'did not pass, and the primary is in us-west-2.'],
  [summariseGameDay({ verdict: 'failed' }), 'did not pass.'],
])('one sentence says what happened: %s', (summary, words) => {
  expect(summary).toContain(words);
  expect(summary).not.toMatch(/\. |undefined/);
});

test('an output begins with its summary, outcome and reason', () => {
  const output = withSummary('s', { region: west, outcome: 'held', reason: 'r' });
  expect(Object.keys(output)).toEqual(['summary', 'outcome', 'reason', 'region']);
});
