import { isGdfDryRun } from '../../functions/contract/execution-name.ts';
import type { Entry } from '../../sandbox/history.ts';
import { moments } from './acts.ts';

/** Someone interrupts a command that restores several caches. */
export interface CtrlC {
  readonly isDue: (entry: Entry) => boolean;
  /** The command is typed again after this time. Default: never. */
  readonly againAfterMs?: number | undefined;
}

const isStart =
  (isDry: boolean): CtrlC['isDue'] =>
  ({ kind, name, detail }) => {
    const execution = String(detail?.execution);
    return (
      kind === 'execution' && name === 'RUNNING' && execution.includes('-gdf-') && isGdfDryRun(execution) === isDry
    );
  };

/** The first history entry that matches interrupts gdf. */
export const ctrlCMoments: Readonly<Record<string, CtrlC['isDue']>> = {
  'dry-runs': isStart(true),
  starting: isStart(false),
  creating: ({ kind, name }) => kind === 'state' && name === 'CheckCluster',
  published: moments['it was published'],
};
