import { existsSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { isQuick, rest } from './parts.ts';

test('each file that is listed in the rest exists', () => {
  const listed = Object.values(rest).flat();
  expect(listed.filter((file) => !(file.endsWith('.test.ts') && existsSync(file)))).toEqual([]);
});

test.each([
  ['a scenario of each capability', 'test/simulation/capabilities.test.ts'],
  ['an upgrade', 'test/upgrade/upgrade.test.ts'],
  ['an automatic failover on real servers', 'test/world/blackout.world.test.ts'],
  ['the package', 'test/package/tarball.world.test.ts'],
  ['gdf, with a switchover on real servers', 'test/cli/gdf.world.test.ts'],
  ['backups and restores of a serverless cache and a lone node on real servers', 'test/world/kinds.world.test.ts'],
  ['cluster mode on real servers', 'test/sandbox/cluster-mode.world.test.ts'],
  ['the proxy with a real HAProxy', 'test/proxy/steering.world.test.ts'],
  ['the export', 'test/cli/export.world.test.ts'],
])('the quick part runs %s', (_, file) => expect(existsSync(file) && isQuick(file)).toBe(true));
