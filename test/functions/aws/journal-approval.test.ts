import { beforeEach, expect, test } from '@jest/globals';
import type { ApprovalRequest } from '../../../functions/contract/approval.ts';
import type { Intent } from '../../../functions/contract/journal.ts';
import type { Journal } from '../../../functions/ports.ts';
import { claimBy, promotedIntent } from '../../support/run.ts';
import { instant, now, west } from '../../support/sessions.ts';
import { aJournal } from './front-world.ts';

let kept: Journal;
beforeEach(async () => {
  ({ kept } = await aJournal());
});

/**
 * Returns the time this many seconds after approval was requested. The promotion is called at 5 s, and the approval
 * expires at 9 s.
 */
const at = (second: number): string => instant(now + second * 1000);
const intent: Intent = { ...promotedIntent, owner: 'run-1', calledAt: at(5) };
const asked = (parts: Partial<ApprovalRequest> = {}): ApprovalRequest => ({
  owner: 'run-1',
  asked: { action: 'promote', datastore: 'sessions', target: west, epoch: 2, waives: [], lossBoundMs: 'unknown' },
  askedAt: at(0),
  expiresAt: at(9),
  ...parts,
});
const take = (owner: string) => kept.acquireLock('sessions', { lock: claimBy(owner), from: undefined });
const incident = () => kept.readIncident('sessions');

test('only the claim owner can request approval; it then yields, and a newer request replaces the old one', async () => {
  await take('run-1');
  expect(await kept.requestApproval('sessions', asked({ owner: 'run-2' }))).toBe(false);
  expect((await incident()).approval).toBeUndefined();
  for (const askedAt of [at(0), at(1)]) expect(await kept.requestApproval('sessions', asked({ askedAt }))).toBe(true);
  expect(await incident()).toMatchObject({ claim: { yielding: true }, approval: { askedAt: at(1) } });
});

test('a single write accepts the epoch and consumes the approval, which cannot be used for another epoch', async () => {
  await take('run-1');
  await kept.requestApproval('sessions', asked());
  // The second attempt repeats our own write, whose response was lost.
  for (const _ of ['once', 'again']) expect(await kept.accept('sessions', intent, asked())).toBe(true);
  expect((await incident()).approval).toEqual(asked({ usedAt: at(5) }));
  const next = { ...intent, epoch: { counter: 3, region: west }, calledAt: at(6) };
  expect(await kept.accept('sessions', next, asked())).toBe(false);
  expect((await incident()).epoch?.counter).toBe(2);
});

test.each<[string, noted: ApprovalRequest | undefined, used: ApprovalRequest]>([
  ['approval was not requested', undefined, asked()],
  ['a later request is open', asked({ askedAt: at(2) }), asked()],
  ['it expired before the call', asked({ expiresAt: at(4) }), asked({ expiresAt: at(4) })],
  ['another run requested approval', asked({ owner: 'run-0' }), asked()],
])('an approval does not allow an epoch if %s', async (_, noted, used) => {
  if (noted) {
    await take(noted.owner);
    await kept.requestApproval('sessions', noted);
    await kept.release('sessions', noted.owner);
  }
  await take('run-1');
  expect(await kept.accept('sessions', intent, used)).toBe(false);
  expect((await incident()).intent).toBeUndefined();
});

test('a run can decline only its own request, and only before it is used', async () => {
  await take('run-1');
  await kept.requestApproval('sessions', asked());
  expect(await kept.recordDecline('sessions', 'run-2', at(3))).toBe(false);
  expect(await kept.recordDecline('sessions', 'run-1', at(3))).toBe(true);
  expect(await kept.accept('sessions', intent, asked())).toBe(false);

  await kept.requestApproval('sessions', asked());
  await kept.accept('sessions', intent, asked());
  expect(await kept.recordDecline('sessions', 'run-1', at(6))).toBe(false);
});

const separation = { calledAt: at(8), approval: asked({ asked: { ...asked().asked, action: 'separate' } }) };
const note = (parts: Partial<typeof separation> = {}, epoch = intent.epoch) =>
  kept.recordSeparation('sessions', epoch, { ...separation, ...parts });
/** A promotion under epoch 2 did not restore writes, and approval for a separation was requested. */
const stuck = async (): Promise<void> => {
  await take('run-1');
  await kept.accept('sessions', intent);
  await kept.requestApproval('sessions', separation.approval);
};

test('one write records the separation on its epoch and uses up the approval, only once', async () => {
  await stuck();
  for (const _ of ['once', 'again']) expect(await note()).toBe(true);
  expect(await note({ calledAt: at(9) })).toBe(false);
  expect(await incident()).toMatchObject({
    intent: { ...intent, separateCalledAt: at(8) },
    approval: { usedAt: at(8) },
  });
});

test.each<[string, change: () => Promise<unknown>, attempt: () => Promise<boolean>]>([
  ['no run has the claim', () => kept.release('sessions', 'run-1'), () => note()],
  ['a newer approval request exists', () => kept.requestApproval('sessions', asked({ askedAt: at(3) })), () => note()],
  ['an operator declined', () => kept.recordDecline('sessions', 'run-1', at(3)), () => note()],
  ['the intent has another epoch', async () => {}, () => note({}, { counter: 3, region: west })],
  ['the approval expired', async () => {}, () => note({ calledAt: at(10) })],
])('no separation is recorded if %s', async (_, change, attempt) => {
  await stuck();
  await change();
  expect(await attempt()).toBe(false);
  expect((await incident()).intent?.separateCalledAt).toBeUndefined();
});
