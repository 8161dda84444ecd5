import { expect, test } from '@jest/globals';
import type { RunState } from '../../../functions/contract/run-state.ts';
import { requestSeparation } from '../../../functions/handlers/request-separation.ts';
import { assessmentOf } from '../../support/evidence.ts';
import type { Stage } from '../../support/ports.ts';
import { stage } from '../../support/ports.ts';
import { approvalIn, aRun, arnOf, claimedBy, holding, incidentOf } from '../../support/run.ts';
import { instant, now, west } from '../../support/sessions.ts';

const check = {
  done: false,
  lastResort: true,
  epoch: { counter: 2, region: west },
  detail: 'PromotionTimedOut: 301 s',
};
const ask = (it: Stage, parts: Partial<RunState> = {}, state = holding(it)) =>
  requestSeparation(
    it.ports,
    it.settings,
  )({
    state: { ...state, assessment: assessmentOf(), check, ...parts },
    token: 'token-1',
  });

test('RequestSeparation requests approval only for the separation, explains the consequences, and yields the claim', async () => {
  const it = stage();
  await ask(it);
  const body = it.pages[0]?.body ?? '';
  for (const said of ['PromotionTimedOut: 301 s', 'Expected loss: ', 'docs/runbook.md#rebuild-after-a-separation'])
    expect(body).toContain(said);
  expect(approvalIn(body, 'ada')).toEqual({
    approvedBy: 'ada',
    action: 'separate',
    datastore: 'sessions',
    target: west,
    epoch: 2,
    waives: [],
    lossBoundMs: 90_000,
  });
  expect(incidentOf(it)).toMatchObject({
    claim: { owner: arnOf('run-1'), yielding: true },
    approval: { owner: arnOf('run-1'), asked: { action: 'separate' }, expiresAt: instant(now + 900_000) },
  });
});

test('an operator who starts a run anonymously is also asked to approve the separation', async () => {
  const it = stage();
  await ask(it, {}, holding(it, aRun({ trigger: 'manual', requestedBy: undefined })));
  expect(it.pages[0]?.subject).toMatch(/^APPROVE\?/);
  expect(it.pages[0]?.body).not.toContain('a different person');
});

test('RequestSeparation requests approval only if CheckPromotion allowed it and this run has the claim', async () => {
  const it = stage();
  for (const given of [undefined, { ...check, lastResort: false }])
    await expect(ask(it, { check: given })).rejects.toMatchObject({ name: 'InvalidRequest' });
  claimedBy(arnOf('other'))(it);
  await expect(ask(it, {}, { run: aRun() })).rejects.toMatchObject({ name: 'ClaimLost' });
  expect([it.pages, incidentOf(it)?.approval]).toEqual([[], undefined]);
});
