import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect } from '@jest/globals';
import { getBackupNotes } from '../../../functions/backups/restore/backup-notes.ts';
import { formatNote } from '../../../functions/backups/restore/notes.ts';
import type { Manifest } from '../../../functions/contract/manifest.ts';
import { eventually } from '../../support/eventually.ts';
import { testSideBySide } from '../../support/side-by-side.ts';
import { manifest as aManifest } from '../backups/a-backup.ts';
import { aRestoreContext } from '../backups/a-situation.ts';
import { aServer } from './a-server.ts';
import { countOn, storeKeys } from './expiring-keys.ts';

const [expiring, lasting] = [10_000, 500];
/** The fraction of all keys by which the bound may be too low, according to docs/measurements.md. */
const tolerance = 0.05;
const ageMs = 16_000;

const cases: readonly [string, ttlOf: (index: number) => number][] = [
  ['one time to live', () => 8000],
  ['times that are spread evenly', (index) => 6000 + (index % 100) * 140],
  ['some keys that just outlive the backup', (index) => (index % 5 < 2 ? 19_000 : 6000)],
];

testSideBySide(
  cases.map(([name, ttlOf]) => [
    `a real server loads no more keys than the dry run predicted: ${name}`,
    () => compareWithDryRun(ttlOf),
  ]),
);

const compareWithDryRun = async (ttlOf: (index: number) => number): Promise<void> => {
  const dir = mkdtempSync(path.join(tmpdir(), 'expired-backup-'));
  try {
    const manifest = await backUp(dir, ttlOf);
    await eventually(() => Date.now() - Date.parse(manifest.dataFrom) >= ageMs);
    const atMost = Number(/at most (\d+) (?:of \d+ )?keys/.exec(dryRunOf(manifest))?.[1]);
    const restored = await aServer('--dir', dir);
    const keys = await restored.client.dbsize().finally(restored.stop);
    expect(keys).toBeGreaterThanOrEqual(lasting);
    expect(keys).toBeLessThanOrEqual(atMost + tolerance * Number(manifest.keys));
    expect(atMost).toBeLessThan(Number(manifest.keys));
  } finally {
    rmSync(dir, { recursive: true });
  }
};

/** Fills a server, counts its keys as a backup does, and then saves them in `dir`. */
const backUp = async (dir: string, ttlOf: (index: number) => number): Promise<Manifest> => {
  const server = await aServer('--dir', dir);
  try {
    await server.client.mset(Array.from({ length: lasting }, (_, index) => [`lasting:${index}`, 'value']).flat());
    await storeKeys(server, { count: expiring, ttlOf });
    // A server has no average before its first sample.
    const contents = await eventually(async () => {
      const counted = await countOn(server);
      return Number(counted.averageTtlMs) > 0 && counted;
    });
    const dataFrom = new Date().toISOString();
    await server.client.save();
    return { ...aManifest, ...contents, dataFrom };
  } finally {
    await server.stop();
  }
};

const dryRunOf = (manifest: Manifest): string => {
  const facts = aRestoreContext({ request: { cache: 'catalog', dryRun: true }, backups: [], now: new Date() });
  return getBackupNotes(manifest, facts).map(formatNote).join(' ');
};
