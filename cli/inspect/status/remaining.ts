import type { RemainingTask } from '../../../functions/contract/recovery.ts';
import { isUrgent } from '../../output/notes.ts';
import type { Action, NextStep } from './steps.ts';

/** How `gdf status` shows the tasks that remain after a recovery. Everything in this file is pure. */

export const taskActions: Readonly<Record<RemainingTask['kind'], Action>> = {
  backup: 'back up',
  configure: 'fix',
  changeId: 'fix',
  test: 'test',
  wait: 'wait',
  freeId: 'clean up',
  failback: 'fail back',
  reverse: 'check',
  cleanup: 'clean up',
};

/** A cache's tasks wait while its data is at risk or its clients are still moving. */
export const defersOwnTasks = (step: NextStep): boolean =>
  step.severity === 'loss' || step.severity === 'outage' || (step.action === 'wait' && isUrgent(step));

/** Caches fail back together, so they all wait until every cutover has finished and the Regions agree on its result. */
export const defersAllTasks = ({ code = '' }: NextStep): boolean =>
  ['FollowRun', 'AwaitRun', 'AwaitEndpoint', 'KeepWritersAway'].includes(code);
