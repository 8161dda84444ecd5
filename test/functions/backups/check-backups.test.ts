import { expect, test } from '@jest/globals';
import { getBackedUpCache } from '../../../functions/backups/cache-entry.ts';
import { checkBackups } from '../../../functions/backups/io/check-backups.ts';
import { config, now, west } from '../../support/sessions.ts';

const name = 'sessions-backup';
const differing = { obstacles: [{ reason: 'DeploymentsDiffer' }] };
const seenBefore = { inventory: { backups: [{ name: 'old', bucket: 'copies', at: 0 }], retentionMs: 1 } };

test.each([
  ['a year', 'by the second check', {}, [8760]],
  ['nothing', 'during the deployment', { lastCheck: undefined }, []],
  ['nothing', "while the primary's Region runs another deployment", { state: differing }, []],
  ['a year', 'if its own Region has the primary', { state: differing, role: 'PRIMARY' }, [8760]],
  ['a year', 'if it has had a backup', { state: differing, lastCheck: seenBefore }, [8760]],
])('a datastore without a backup publishes %s as its age %s', async (_, __, facts, ages) => {
  const { state, role, lastCheck } = { state: undefined, role: 'SECONDARY', lastCheck: {}, ...facts };
  const published: number[] = [];
  const ports = {
    clock: { now: () => new Date(now) },
    journal: { readReconcile: async () => state },
    meter: { record: (values: { value: number }[]) => published.push(...values.map(({ value }) => value)) },
    objects: { list: async () => [], read: async () => undefined },
    topology: { readMember: async () => ({ outcome: 'answered', value: { role } }) },
  };
  const input = { name, cache: getBackedUpCache(config, name), parameter: undefined, lastCheck };
  await checkBackups(ports as never, { config, region: west }, input);
  expect(published).toEqual(ages);
});
