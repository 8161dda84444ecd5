import { expect, test } from '@jest/globals';
import { unnamedDeployment } from '../../../../functions/contract/deployment.ts';
import { recordReconcilePass, watchPasses } from '../../../../functions/reconcile/io/watch-passes.ts';
import { sessions, west } from '../../../support/sessions.ts';
import { advanceOneMinute, calm, runReconcilePass } from './a-pass.ts';

/** Each character is a minute: in `r` both functions run, in `p` only `Probe`, and in `-` neither. */
const runStory = async (minutes: string): Promise<string> => {
  const it = calm();
  const sent: string[] = [];
  for (const [minute, letter] of [...minutes].entries()) {
    if (letter !== '-')
      await watchPasses(it.ports, {
        deployment: unnamedDeployment,
        localRegion: west,
        name: 'sessions',
        datastore: sessions,
      });
    if (letter === 'r') await Promise.all([recordReconcilePass(it.ports, 'sessions'), runReconcilePass(it)]);
    sent.push(...it.pages.splice(0).map(({ subject }) => `${minute} ${subject.split(': ').at(-1)}`));
    advanceOneMinute(it);
  }
  return sent.join(', ');
};

test.each([
  [
    'a stopped Reconcile and its recovery are each paged once',
    `r${'p'.repeat(30)}rrrr`,
    '8 ReconcileStopped, 34 ReconcileStopped resolved',
  ],
  ['a few lost passes are never paged, even if they recur', 'rrrpppp'.repeat(5), ''],
  ['a Region that returns does not send a page', `r${'-'.repeat(30)}pprr`, ''],
  ['a first deployment does not send a page', 'p'.repeat(20), ''],
])('%s', async (_, minutes, sent) => {
  expect(await runStory(minutes)).toBe(sent);
});
