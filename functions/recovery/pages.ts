import { advice, gdf } from '../contract/advice.ts';
import type { Config } from '../contract/config.ts';
import type { Page } from '../contract/page.ts';
import type { RemainingTask } from '../contract/recovery.ts';
import type { Region } from '../contract/region.ts';
import type { DueRecoveryPage } from './plan-pages.ts';
import { isFailbackPremature } from './remaining.ts';

interface Sender {
  readonly config: Config;
  readonly region: Region;
}

/** The list of remaining tasks, its reminder, or the page that says that none is left. None opens an incident. Pure. */
export const buildRecoveryPage = ({ config, region }: Sender, { kind, names, tasks }: DueRecoveryPage): Page => {
  const page = {
    datastore: undefined,
    caches: names,
    region,
    clients: { state: 'unchecked' },
    runbookSections: ['Finish a recovery'],
  } as const;
  if (kind !== 'complete')
    return {
      ...page,
      kind: 'remaining',
      // A planned move leaves the same tasks, and the parameter does not say why the clients moved.
      headline: kind === 'list' ? 'remaining tasks' : 'remaining tasks (last reminder)',
      summary: `These tasks remain for ${names.join(', ')}.`,
      tasks: tasks.filter((task) => !isFailbackPremature(config, task, tasks)),
      facts: [
        ...(tasks.some(blocksRestore)
          ? ['Until then, a Region cannot host the next restore. That opens a RestoreWouldFail incident within a day.']
          : []),
        advice`For the current list, run: ${gdf('status')}`,
        kind === 'list'
          ? 'You will get one reminder, and a page when no task remains.'
          : 'This is the last reminder of this list.',
      ],
    };
  const backedUp = names.filter((name) => Object.hasOwn({ ...config.backups }, name));
  return {
    ...page,
    kind: 'over',
    headline: 'the recovery is complete',
    summary: `The recovery is complete: ${names.join(', ')} ${names.length > 1 ? 'are in their' : 'is in its'} home Region.`,
    action: advice`To check for other problems, run: ${gdf('status')}`,
    facts:
      backedUp.length === 0
        ? ['Applications may still be restarting after the switchover. Check that they can write.']
        : [
            `${backedUp.join(', ')} ${backedUp.length > 1 ? 'each have' : 'has'} a current backup, and no inactive cluster.`,
            'AWS bills you for any final snapshots, named final-*, until you delete them.',
          ],
  };
};

const blocksRestore = (task: RemainingTask): boolean =>
  task.kind === 'cleanup' ? task.blocksRestore === true : ['freeId', 'configure', 'changeId'].includes(task.kind);
