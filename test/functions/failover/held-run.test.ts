import { expect, test } from '@jest/globals';
import { print } from '../../../functions/contract/advice.ts';
import type { Incident } from '../../../functions/contract/journal.ts';
import { buildApprovalRequest, proposePromotion } from '../../../functions/decision/approval.ts';
import {
  describeIgnoredOverride,
  describeOpenRequest,
  describePause,
  listPlannedSwitchovers,
} from '../../../functions/failover/held-run.ts';
import { assessmentOf, confirmation } from '../../support/evidence.ts';
import { aRun, arnOf, claimBy } from '../../support/run.ts';
import { ago, instant, now } from '../../support/sessions.ts';

const run = aRun({ trigger: 'manual' });
const waiting = arnOf('waiting');
const terms = proposePromotion('sessions', assessmentOf());
const approval = buildApprovalRequest(terms, { owner: waiting, now: new Date(ago(60)), seconds: 900 });
const describe = (incident: Partial<Incident>, approveInConsole = true) => {
  const text = describeOpenRequest({ run }, { incident: { approval, ...incident }, approveInConsole, now });
  return text && print({ account: '', name: 'staging' }, text);
};
const claim = claimBy(waiting, { yielding: true });
const outage = { since: instant(ago(300)), told: [], revision: 1 };

test("a held run names the deployment's approval workflow only if it exists", () => {
  expect(describe({ claim, outage })).toBe(
    'An approval request is open until 12:14:00 UTC. To answer it, start "staging-failover-approval" with a line from the APPROVE? page of 11:59:00 UTC.',
  );
  expect(describe({ claim: claimBy(run.execution.id) }, false)).toMatch(/To answer it, use a command from the APPROVE/);
});

test.each<[string, Partial<Incident>]>([
  ['was declined', { claim, approval: { ...approval, declinedAt: instant(now) } }],
  ["is the run's own", { claim, approval: { ...approval, owner: run.execution.id } }],
  ['has lost its run', {}],
  ['was overtaken by a run that promotes', { claim: claimBy(arnOf('other')) }],
  ['is about an outage that has ended', { claim, outage: { ...outage, servedSince: instant(now) } }],
])('a held run says nothing of a request that %s', (_, incident) => {
  expect(describe(incident)).toBeUndefined();
});

test('a run explains its placeholders only if they held it', () => {
  const assessment = assessmentOf({ trigger: 'manual', confirmations: [confirmation('primaryApi', 'up')] });
  const unedited = { ...run, requestedBy: 'YOUR NAME' };
  expect(describeIgnoredOverride({ run: unedited, assessment })).toMatch(/replace YOUR NAME and YOUR REASON/);
  expect(describeIgnoredOverride({ run, assessment })).toBeUndefined();
});

test('only a dry run says that automation is off', () => {
  const assessment = assessmentOf({ automation: 'off' });
  const dryRun = aRun({ mode: 'dry-run' });
  expect(describePause({ run: dryRun, assessment })).toBe('Automation is off in us-west-2.');
  expect([describePause({ run, assessment }), describePause({ run: dryRun, assessment: assessmentOf() })]).toEqual([
    undefined,
    undefined,
  ]);
});

test("a switchover's dry run offers the same switchover, unless it would be held", () => {
  const dryRun = aRun({ mode: 'switchover', dryRun: true, fence: false });
  expect(listPlannedSwitchovers({ run: dryRun, assessment: assessmentOf() })).toEqual([
    {
      label: 'To move the primary to us-west-2',
      region: 'us-west-2',
      input: { datastore: 'sessions', mode: 'switchover', fence: false },
    },
  ]);
  expect(listPlannedSwitchovers({ run: dryRun, assessment: assessmentOf({ badSince: undefined }) })).toEqual([]);
});
