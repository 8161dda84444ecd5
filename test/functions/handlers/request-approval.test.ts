import { expect, test } from '@jest/globals';
import { requestApproval } from '../../../functions/handlers/request-approval.ts';
import { assessmentOf } from '../../support/evidence.ts';
import type { Stage } from '../../support/ports.ts';
import { stage } from '../../support/ports.ts';
import { approvalIn, aRun, claimedBy, executionOf, fails, holding, incidentOf } from '../../support/run.ts';
import { instant, now } from '../../support/sessions.ts';

const assessment = assessmentOf({ target: { faults: [] } }, 'ask');
const ask = (it: Stage, state = holding(it, aRun(), { assessment })) =>
  requestApproval(it.ports, it.settings)({ state, token: 'AQC+token==' });

test('the page has the commands to approve and decline, and the journal stores the request without the token', async () => {
  const it = stage();
  expect(await ask(it)).toEqual({ requestedApproval: true });
  expect(it.pages).toMatchObject([
    { subject: 'APPROVE? sessions in us-west-2, outage at 2026-11-23 11:58Z: make us-west-2 the primary' },
  ]);
  const [{ body } = { body: '' }] = it.pages;
  for (const answer of ['success', 'failure'])
    expect(body).toContain(`aws stepfunctions send-task-${answer} --region us-west-2 --task-token 'AQC+token=='`);
  const asked = {
    action: 'promote',
    datastore: 'sessions',
    target: 'us-west-2',
    epoch: 5,
    waives: ['LossAboveLimit'],
    lossBoundMs: 'unknown',
  };
  expect(approvalIn(body, 'grace')).toEqual({ ...asked, approvedBy: 'grace' });
  expect(incidentOf(it)).toMatchObject({ claim: { yielding: true } });
  expect(incidentOf(it)?.approval).toEqual({
    owner: aRun().execution.id,
    asked,
    askedAt: instant(now),
    expiresAt: instant(now + 900_000),
  });
  expect(it.hooks.changes).toEqual([]);
});

test('during a game day, the approval deadline is before the game day times out', async () => {
  const it = stage();
  const state = holding(it, aRun(), { assessment });
  const pause = { gameDay: 'g', since: instant(now), until: instant(now + 15_000), givesUpAt: instant(now + 240_000) };
  await it.ports.journal.recordPause('sessions', pause);
  await ask(it, state);
  expect(it.pages[0]?.body).toContain('failover to us-west-2 by 12:04:00 UTC');
});

test.each([
  ['shard 1 is dead', 'approve it. Reason given: shard 1 is dead.\n'],
  ['YOUR REASON', 'approve it.\n'],
])('the approver is shown the reason "%s" only if it is a real reason', async (reason, line) => {
  const it = stage();
  await ask(it, holding(it, aRun({ trigger: 'manual', requestedBy: 'ada', reason }), { assessment }));
  expect(it.pages[0]?.body).toContain(line);
});

test('a newer request replaces the previous one', async () => {
  const it = stage();
  await ask(it);
  const later = aRun({ execution: executionOf('run-2') });
  await ask(it, holding(it, later, { assessment }));
  expect(incidentOf(it)?.approval).toMatchObject({ owner: later.execution.id });
});

test("a manual run says that someone else must approve it, and does not request approval without the requester's name", async () => {
  const it = stage();
  const byHand = (requestedBy?: string) => aRun({ trigger: 'manual', requestedBy, override: ['LossAboveLimit'] });
  await ask(it, holding(it, byHand('ada'), { assessment }));
  expect(it.pages[0]?.body).toContain('ada started this run, so a different person must approve it');
  for (const name of [undefined, 'YOUR NAME'])
    await expect(ask(it, holding(it, byHand(name), { assessment }))).rejects.toMatchObject({ name: 'InvalidRequest' });
  expect(it.pages).toHaveLength(1);
});

test('RequestApproval does not request approval without a claim or an assessment, and fails if the page is not sent', async () => {
  const it = stage();
  claimedBy('another')(it);
  await expect(ask(it, { run: aRun(), assessment })).rejects.toMatchObject({ name: 'ClaimLost' });
  await expect(ask(it, holding(it))).rejects.toMatchObject({ name: 'InvalidRequest' });
  expect(it.pages).toEqual([]);
  fails('pager.page')(it);
  await expect(ask(it)).rejects.toThrow('pager.page is down');
});
