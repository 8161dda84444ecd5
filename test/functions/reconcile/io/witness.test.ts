import { expect, test } from '@jest/globals';
import { east } from '../../../support/sessions.ts';
import { advanceOneMinute, calm, interrupted, runReconcilePass } from './a-pass.ts';

test('between its readiness checks, Reconcile does not call the witness while all is healthy', async () => {
  const it = calm();
  await runReconcilePass(it);
  const from = it.hooks.calls.length;
  advanceOneMinute(it);
  await runReconcilePass(it);
  expect(it.hooks.calls.slice(from)).not.toContain('functions.witness');
});

test('a new primary publishes before it calls the witness, and a failing witness does not fail the pass', async () => {
  const it = interrupted();
  await it.ports.journal.writeReconcile({
    datastore: 'sessions',
    sawItselfSecondary: true,
    attempts: 0,
    undemoted: [east],
  });
  const changesAtCall: string[] = [];
  it.hooks.before('functions.witness', () => {
    changesAtCall.push(...it.hooks.changes);
    throw new Error('the witness is down');
  });
  expect(await runReconcilePass(it)).toBe('finish');
  expect(changesAtCall).toContainEqual(expect.stringContaining('/failover/sessions/endpoint'));
});
