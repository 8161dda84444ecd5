import { expect, test } from '@jest/globals';
import config from '../../../../failover.config.ts';
import { parseBackupName } from '../../../../functions/backups/backup-names.ts';
import {
  archiveRestoreRecords,
  recordClusterCreation,
  recordRestoreCutover,
} from '../../../../functions/backups/io/lineage.ts';
import { getRestoresKey } from '../../../../functions/contract/lineage.ts';
import { aRestoration, away, manifest, now } from '../a-backup.ts';

const settings = { config, region: away } as never;
const refuse = () => Promise.reject(new Error('down'));

const aRegion = () => {
  const stored = new Map<string, string>();
  const read = async (_: string, key: string) => stored.get(key);
  const write = async (_: string, key: string, text: string) => stored.set(key, text);
  const list = async () => [...stored.keys()].map((key) => ({ key }));
  const replaceNote = (cache: string, key: string, { to }: { to: string }) => write(cache, key, to);
  const all = { clock: { now: () => now }, journal: { readNote: read, replaceNote }, objects: { list, read, write } };
  return {
    ports: (failing = {}) => ({ ...all, ...failing }) as never,
    shared: () => JSON.parse(stored.get(getRestoresKey('catalog')) ?? '[]'),
  };
};

test('a restore is shared only once it has clients, even if S3 fails at first', async () => {
  const { ports, shared } = aRegion();
  await recordClusterCreation(ports(), settings, aRestoration());
  await archiveRestoreRecords(ports(), settings, 'catalog');
  expect(shared()).toEqual([]);
  const move = aRestoration({ existing: true, manifest: undefined });
  await expect(recordRestoreCutover(ports({ objects: { list: refuse } }), settings, { restore: move })).rejects.toThrow(
    'down',
  );
  await archiveRestoreRecords(ports(), settings, 'catalog');
  expect(shared()).toMatchObject([{ backup: manifest.backup }]);
});

test('a restore is shared without the journal, and only once', async () => {
  const { ports, shared } = aRegion();
  await expect(
    recordRestoreCutover(ports({ journal: { readNote: refuse } }), settings, { restore: aRestoration() }),
  ).rejects.toThrow('down');
  expect(shared()).toHaveLength(1);
  await recordRestoreCutover(ports(), settings, { restore: aRestoration() });
  expect(shared()).toHaveLength(1);
});

test('the file that lists the restores is not a backup', () => {
  expect(parseBackupName('catalog', getRestoresKey('catalog'))).toBeUndefined();
});
