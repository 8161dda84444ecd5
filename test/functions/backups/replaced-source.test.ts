import { expect, test } from '@jest/globals';
import { checkReplacedSource } from '../../../functions/backups/take/suspect-backup.ts';
import { atHome, away, manifest, spare, withSpare } from './a-backup.ts';

test.each([
  ['an ID that has left the configuration', { clusterId: 'old' }, false, true],
  ['that ID, if a run has moved the clients', { clusterId: 'old' }, true, false],
  ['the spare', { clusterId: spare.id }, false, false],
  ['the other Region', { clusterId: 'old', region: away }, false, false],
  ['an unknown cluster', {}, false, false],
])('whether a backup is suspect after one of %s', (_, last, afterMove, isSuspect) => {
  const backups = [{ name: 'last', bucket: '', keys: [], missing: [], at: 0, manifest: { ...manifest, ...last } }];
  const history = {
    cache: withSpare,
    sourceIds: [atHome.id, spare.id],
    backups,
    afterMove,
    losses: [],
    takenAt: manifest.dataFrom,
  };
  expect('doubt' in checkReplacedSource({ ...manifest, clusterId: atHome.id }, history)).toBe(isSuspect);
});
