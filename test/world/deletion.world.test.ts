import { ElastiCacheClient } from '@aws-sdk/client-elasticache';
import { afterAll, beforeAll, expect } from '@jest/globals';
import { readNode } from '../../functions/aws/kinds/node.ts';
import { readServerless } from '../../functions/aws/kinds/serverless.ts';
import { listDeletionSteps } from '../../functions/backups/deletion.ts';
import { print } from '../../functions/contract/advice.ts';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { hourMs } from '../../functions/shared/time.ts';
import { loadSimulatedConfig } from '../../sandbox/commands/simulated-config.ts';
import { getCloudAssembly, noWorldDelays, startWorld, type World } from '../../sandbox/world.ts';
import { eventually } from '../support/eventually.ts';
import { east, west } from '../support/world.ts';
import { shellAt, withTools } from './break-glass-page.ts';

/** The printed commands that delete a cluster, pasted into a shell with the real AWS CLI. */
const kinds = {
  group: {},
  sharded: { clusterMode: true },
  node: { cacheKind: 'node' },
  serverless: { cacheKind: 'serverless', tls: true },
} as const;

let world: World;
beforeAll(async () => {
  const entries = Object.entries(kinds).map(async ([name, options]) => [
    name,
    {
      ...(await loadSimulatedConfig(options)).backups?.catalog,
      replicationGroups: { [east]: `${name}-use1`, [west]: `${name}-usw2` },
      ecsServices: undefined,
      dns: 'none',
    },
  ]);
  const backups = Object.fromEntries(await Promise.all(entries));
  const config = defineConfig({ account: '111122223333', regions: [east, west], datastores: {}, backups });
  const assembly = await getCloudAssembly(config);
  world = await startWorld({ config, assembly, delays: noWorldDelays, schedules: 'never' });
  world.elasticache.delays.snapshot = hourMs;
});
afterAll(() => world.stop());

for (const name of Object.keys(kinds))
  withTools(`${name}: the commands delete nothing until the snapshot is available`, async () => {
    const cluster = { region: east, id: `${name}-use1` };
    const view = await (name === 'serverless' ? readServerless : readNode)(
      world.client(ElastiCacheClient, east),
      cluster.id,
    );
    const [snapshot = '', deletion = ''] = listDeletionSteps({ ...view, ...cluster }, new Date()).map(([, command]) =>
      print({ account: '' }, command),
    );
    const { paste, close } = await shellAt(world);
    const countDeletions = () =>
      world.history.entries.filter((entry) => entry.name.startsWith('elasticache:Delete')).length;
    const before = countDeletions();
    try {
      await expect(paste(deletion)).rejects.toThrow(/NotFound/);
      await paste(snapshot);
      // Unlike a terminal or a pipe, the socket that Node provides cannot be opened as /dev/stderr.
      expect(await paste(`(${deletion}) 2>&1 | cat`)).toMatch(/^creating\s*$/i);
      expect(countDeletions()).toBe(before);
      await eventually(() => {
        world.advance(hourMs);
        return world.elasticache.status(cluster) === 'available';
      });
      await paste(deletion);
      expect(world.elasticache.status(cluster)).toBe('deleting');
    } finally {
      close();
    }
  });
