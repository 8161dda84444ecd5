import { expect, test } from '@jest/globals';
import { readOwnerState, readOwnerStateOrUnknown } from '../../../../functions/state/io/lock-owner.ts';
import type { Stage } from '../../../support/ports.ts';
import { stage } from '../../../support/ports.ts';
import { arnOf, claimBy, fails } from '../../../support/run.ts';
import { ago, instant } from '../../../support/sessions.ts';

type Ending = Parameters<Stage['endings']['set']>[1];
const ended = (seconds: number): Ending => ({ state: 'ended', at: new Date(ago(seconds)) });
const gone: Ending = { state: 'gone' };
const stageWith = (ending: Ending | undefined): Stage => {
  const it = stage();
  if (ending) it.endings.set(arnOf('run-1'), ending);
  return it;
};
const since = (seconds: number, owner = arnOf('run-1')) => claimBy(owner, { since: instant(ago(seconds)) });

test.each<[state: string, what: string, claim: ReturnType<typeof since>, ending: Ending | undefined]>([
  ['alive', 'it runs', since(600), undefined],
  ['ended', 'it ended 60 s ago: its last function may still act', since(600), ended(60)],
  ['dead', 'it ended 61 s ago', since(600), ended(61)],
  ['dead', 'it ended before it took the claim', since(61), ended(3600)],
  ['unknown', 'Step Functions does not know it, and it may have just started', since(180_060), gone],
  ['dead', 'Step Functions does not know it, and it is older than any run can be', since(180_061), gone],
  ['alive', 'it is a Reconcile that began 60 s ago', since(60, 'reconcile/1'), undefined],
  ['dead', 'it is a Reconcile that began 61 s ago: Lambda ended it at 50 s', since(61, 'reconcile/1'), undefined],
])('the owner of a claim is %s if %s', async (state, _, claim, ending) => {
  expect(await readOwnerState(stageWith(ending).ports, claim)).toBe(state);
});

test.each<[state: string, what: string, call: ReturnType<typeof since>, ending: Ending]>([
  ['dead', 'was in progress then, and ended', since(600), ended(300)],
  ['unknown', 'had ended long before', since(60), ended(3600)],
  ['unknown', 'is not known to Step Functions, however long ago', since(100 * 86_400), gone],
])('the run that recorded a call is %s if it %s', async (state, _, call, ending) => {
  expect(await readOwnerState(stageWith(ending).ports, call, 'call')).toBe(state);
});

test('if Step Functions fails, no owner counts as dead', async () => {
  const it = stage();
  fails('executions.status')(it);
  await expect(readOwnerState(it.ports, since(600))).rejects.toThrow();
  expect(await readOwnerStateOrUnknown(it.ports, since(600))).toBe('unknown');
  expect(it.lines).toMatchObject([{ fields: { error: expect.stringContaining('is down') } }]);
  expect(await readOwnerState(it.ports, undefined)).toBe('unknown');
});
