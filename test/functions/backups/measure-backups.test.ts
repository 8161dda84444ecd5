import { expect, test } from '@jest/globals';
import config from '../../../failover.config.ts';
import type { BackupPorts } from '../../../functions/backup-ports.ts';
import { measureBackups } from '../../../functions/handlers/measure-backups.ts';

test('a cache without a backup counts as a year old, which is above each limit', async () => {
  const published: unknown[] = [];
  const ports = {
    clock: { now: () => new Date() },
    objects: { list: async () => [] },
    meter: { record: (...recorded: unknown[]) => published.push(recorded) },
  } as unknown as BackupPorts;
  expect(await measureBackups(ports, { config, region: 'us-west-2' })()).toEqual({ catalog: 8760 });
  expect(published).toEqual([[[{ name: 'BackupAge', value: 8760, highResolution: false }], { Datastore: 'catalog' }]]);
});
