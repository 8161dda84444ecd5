import { buildBackupName } from '../../functions/backups/catalog.ts';
import type { Scenario, Stage } from '../stage/stage.ts';
import { minute, untilPaged } from './moves.ts';

const home = 'us-east-1';
const away = 'us-west-2';

const start = (stage: Stage, region: string, workflow: string, more: Readonly<Record<string, unknown>> = {}) =>
  stage.people.start(region, { datastore: undefined, cache: 'catalog', ...more }, { workflow });

/** Waits for the end of a backup, and for its copy. */
const untilBackup = async (stage: Stage, outcome: string): Promise<void> => {
  await stage.next(
    `a ${outcome} backup`,
    ({ name, detail }) => name === 'events:PutEvents' && JSON.stringify(detail).includes(`"${outcome}"`),
    { within: 60 * minute },
  );
  await stage.advance(2 * minute);
};

export const lineage: readonly Scenario[] = [
  {
    name: 'rollback-after-a-flush',
    about:
      'A flushed cache refills, and its backup is suspect until an operator accepts the loss. The operator then rolls back to the previous backup. The backup after the cutover is good, although it is smaller.',
    shape: 'backups',
    play: async (stage) => {
      const { caches } = stage.of('catalog');
      const backUp = async (outcome: string, more = {}): Promise<string> => {
        const at = new Date(stage.now());
        await start(stage, home, 'backup', { scheduledAt: at.toISOString(), ...more });
        await untilBackup(stage, outcome);
        return buildBackupName('catalog', at);
      };
      caches.store(home, 200);
      const good = await backUp('complete');
      caches.flush(home);
      await untilPaged(stage, 'DATA LOST: catalog');
      caches.store(home, 900);
      await backUp('doubtful');
      await backUp('complete', { accept: true });
      await start(stage, away, 'restore', { backup: good });
      await untilPaged(stage, 'RESTORE: catalog in us-west-2');
      await start(stage, away, 'restore', { existing: true, accept: true });
      await untilBackup(stage, 'complete');
    },
    expect: { promotions: 0, pages: ['found that the cache had lost keys', 'CLIENTS MOVED'] },
  },
];
