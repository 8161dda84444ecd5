import { expect, test } from '@jest/globals';
import type { Evidence } from '../../../functions/contract/evidence.ts';
import { getExpectedLoss } from '../../../functions/decision/data-loss.ts';
import { confirmation, justPromotable } from '../../support/evidence.ts';
import { ago } from '../../support/sessions.ts';

/** Only the API shows the outage. It began 120 s ago, a second after the recovery point. */
const unwatched = (primaryApiSeenAt: number | undefined, parts: Partial<Evidence> = {}): Evidence => ({
  ...justPromotable,
  confirmations: [confirmation('primaryApi', 'down')],
  target: { faults: [], lossBoundMs: 500, recoveryPoint: ago(121), primaryApiSeenAt },
  ...parts,
});
const alsoDown = (by: 'clientView' | 'ownReach') => ({
  confirmations: [confirmation('primaryApi', 'down'), confirmation(by, 'down')],
});
const longAgo = { faults: [], lossBoundMs: 500, recoveryPoint: ago(421) };

test.each<[what: string, evidence: Evidence, boundMs: number | undefined, isOverestimate?: true]>([
  ['ends with the first failed check', unwatched(undefined), 1000],
  ['ignores a response of the API before the outage', unwatched(ago(121)), 1000],
  ['lasts until the pass after the last response of the API', unwatched(ago(120)), 121_000, true],
  ['ignores the API alongside a client alarm', unwatched(ago(120), alsoDown('clientView')), 1000],
  [
    'does not end at a failed write, which may be a network partition',
    unwatched(ago(120), alsoDown('ownReach')),
    121_000,
    true,
  ],
  ['is unknown after five minutes without a check', unwatched(undefined, { target: longAgo }), undefined],
])('the reported loss %s', (...[, evidence, boundMs, isOverestimate]) => {
  expect(getExpectedLoss(evidence)).toEqual({ boundMs, isOverestimate, recoveryPoint: evidence.target.recoveryPoint });
});
