import { expect, test } from '@jest/globals';
import config from '../../../failover.config.ts';
import { closeRestore } from '../../../functions/handlers/close-restore.ts';
import { stage } from '../../support/ports.ts';
import { away, home, withSpare } from './a-backup.ts';

test.each([
  [away, { cache: 'catalog' }, true],
  [away, { cache: 'catalog', test: true }, false],
  [away, { cache: 'constructor' }, false],
  [home, { cache: 'catalog' }, false],
])(
  'a restore in %s of %j that did not start warns about the missing network path: %s',
  async (region, request, warns) => {
    const it = stage({ config: { ...config, backups: { catalog: withSpare } }, region });
    const close = closeRestore(it.ports as never, it.settings);
    const execution = `arn:aws:states:${region}:${config.account}:execution:restore:one`;
    await close({ state: { ...request, error: { Error: 'Sandbox.Timedout' } }, execution } as never);
    expect(it.pages.map((page) => /does not declare one \(reachesOthers\)/.test(JSON.stringify(page)))).toEqual([
      warns,
    ]);
  },
);
