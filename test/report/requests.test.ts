import { expect, test } from '@jest/globals';
import { buildReport } from '../../report/main.ts';
import type { Step } from '../../report/source.ts';
import { aSource, at, run, state } from './a-source.ts';

/**
 * Another run requests approval after 12 s. Ada starts her own run after 25 s, without changing the page's placeholder
 * reason.
 */
const reportAfter = (end: Partial<Step>) => {
  const manual = { ...state.run, trigger: 'manual', requestedBy: 'ada', reason: 'YOUR REASON' };
  const steps = [{ name: 'RequestApproval', from: at(12), ...end }];
  const requestingRun = {
    ...run,
    region: 'eu-central-1',
    endedAt: end.to,
    output: undefined,
    state: { run: state.run },
    steps,
  };
  return buildReport(
    aSource({ run: { ...run, startedAt: at(25), state: { ...state, run: manual } }, otherRuns: [requestingRun] }),
  );
};
const declined = { Error: 'ApprovalDeclined', Cause: 'bob: YOUR REASON' };

test.each<[string, Partial<Step>, string]>([
  ['is still open', {}, 'An approval request went unanswered for 13 s.'],
  ['expired', { to: at(20), error: { Error: 'States.Timeout' } }, 'An approval request went unanswered for 8 s.'],
  [
    'was declined',
    { to: at(20), error: declined },
    'bob declined the failover to eu-central-1, 8 s after the request.',
  ],
  [
    'was declined without a name',
    { to: at(20), error: { ...declined, Cause: 'false alarm' } },
    'An approver (“false alarm”) declined the failover to eu-central-1, 8 s after the request.',
  ],
  ['was declined afterwards', { to: at(300), error: declined }, 'An approval request went unanswered for 13 s.'],
])("the report describes another run's request that %s", (_, end, sentence) => {
  const { json, html } = reportAfter(end);
  expect(json.verdict.sentences).toContain(`${sentence} ada started the failover.`);
  expect(json.happenings.map(({ what }) => what)).toContain('Another run in eu-central-1 waits for approval');
  expect(html).not.toContain('YOUR REASON');
});

test('a request that could not be sent is not blamed on the operators', () => {
  expect(reportAfter({ to: at(13), error: { Error: 'ClaimLost' } }).html).not.toContain('approval');
});

test('the stages add up to the 46 s of write downtime', () => {
  expect(reportAfter({ to: at(20), error: declined }).json.stages?.map(({ what, ms }) => [what, ms / 1000])).toEqual([
    ['Detecting the outage', 12],
    ['Confirming the outage', 9],
    ['Waiting for approval', 8],
    ['Until an operator started the failover', 5],
    ['Promoting us-west-2', 10],
    ['Directing clients to the new primary', 2],
  ]);
});
