import { expect, test } from '@jest/globals';
import { witness } from '../../../functions/handlers/witness.ts';
import type { Topology } from '../../../functions/ports.ts';
import type { CallResult, MemberView } from '../../../functions/views.ts';
import { failed } from '../../support/readings.ts';
import { aWorld } from '../a-world.ts';

const member: MemberView = { status: 'modifying', cluster: false, port: 6379, shards: [], nodes: [] };
const answered: CallResult<MemberView> = { outcome: 'answered', value: member };

const look = (there: CallResult<MemberView>, self: CallResult<MemberView>) => {
  const { world } = aWorld();
  const topology: Topology = {
    readMember: async (region) => (region === 'us-east-1' ? there : self),
    readGroup: async () => ({ outcome: 'unknown', detail: 'not asked' }),
    promote: async () => {},
  };
  const ask = witness({ topology, clock: world.clock }, world.settings);
  return ask({ region: 'us-east-1', replicationGroupId: 'sessions-use1' });
};

test.each([
  ['alive', answered, answered],
  ['alive', failed('refused'), failed('refused')],
  ['alive', answered, failed('dark')],
  ['dark', failed('dark'), answered],
  ['dark', failed('dark'), failed('refused')],
  ['unknown', failed('dark'), failed('dark')],
  ['unknown', failed('dark'), failed('unknown')],
  ['unknown', failed('unknown'), answered],
] as const)('the witness judges the API of the other Region as %s (case %#)', async (api, there, self) => {
  expect(await look(there, self)).toMatchObject({
    api,
    region: 'us-east-1',
    seenAt: Date.parse('2026-11-23T12:00:00.000Z'),
  });
});

test('the witness reports the status of the replication group', async () => {
  expect(await look(answered, failed('refused'))).toMatchObject({ status: 'modifying' });
  expect('status' in (await look(failed('refused'), answered))).toBe(false);
});
