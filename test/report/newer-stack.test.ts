import { expect, test } from '@jest/globals';
import { extractRunFacts } from '../../report/compose/run-facts.ts';
import { buildRunVerdict } from '../../report/compose/verdict.ts';
import { outcome, state } from './a-source.ts';

test.each([
  ['an additional member', { ...outcome, added: 1 }, 'us-west-2 took over from us-east-1'],
  ['an unknown outcome', { ...outcome, outcome: 'added' }, 'The run has finished'],
])('a run from a newer stack is not reported as failed if its result has %s', (_, output, headline) => {
  const run = { name: 'one', region: 'us-west-2', workflow: 'failover', status: 'SUCCEEDED', startedAt: 0 } as const;
  const known = extractRunFacts({ ...run, steps: [], state, output });
  expect(
    buildRunVerdict(known, { loss: { verdict: 'possible' }, waits: [], serviceWaits: [], requests: [] }).headline,
  ).toBe(headline);
});
