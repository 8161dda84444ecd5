import { buildBackupName } from '../../functions/backups/backup-names.ts';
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
    expect: { promotions: 0, pages: ['found that the cache had lost ', 'CLIENTS MOVED'] },
  },
  {
    name: 'restore-into-an-isolated-network',
    about:
      'The home Region is lost, and an operator restores the cache into an isolated network from the console. Neither the restore nor a plain cutover moves the clients. A cutover with accept does.',
    shape: 'isolated',
    play: async (stage) => {
      await start(stage, home, 'backup');
      await untilBackup(stage, 'complete');
      stage.network.blackout(home);
      await untilPaged(stage, 'ALARM: catalog');
      await start(stage, away, 'restore');
      await untilPaged(stage, 'clients were not moved', 30 * minute);
      await start(stage, away, 'restore', { existing: true });
      await stage.advance(5 * minute);
      if (stage.see.published(away)?.primaryRegion !== home) throw new Error('the clients were moved without accept');
      await start(stage, away, 'restore', { existing: true, accept: true });
      await untilPaged(stage, 'CLIENTS MOVED');
      stage.network.heal(home);
    },
    expect: { promotions: 0, pages: ['Cause: the network in us-west-2 is isolated'] },
  },
];
