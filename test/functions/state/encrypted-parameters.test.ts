import { expect, test } from '@jest/globals';
import { assessAcknowledgement } from '../../../functions/state/acknowledgement.ts';
import { getEffectiveAutomation } from '../../../functions/state/automation-switch.ts';
import { parsePublished } from '../../../functions/state/published-parameter.ts';
import { answered, primaryLost, recordOf } from '../../support/readings.ts';
import { east, now, west } from '../../support/sessions.ts';

const encrypted = (value: string) => answered({ value, version: 1, isEncrypted: true as const });

test('a SecureString is never read as an automation switch, an acknowledgement or an endpoint', () => {
  const known = primaryLost({ acknowledged: new Map([[west, encrypted('{}')]]) });
  expect(getEffectiveAutomation('auto', { read: encrypted('auto'), now: new Date(now) }).automation).toBe('unreadable');
  expect(assessAcknowledgement(known)).toEqual({ problem: expect.stringContaining('SecureString') });
  expect(parsePublished(encrypted(JSON.stringify(recordOf(east, 1))), 'sessions')).toMatchObject({ isEncrypted: true });
});
