import { names } from '../../functions/contract/names.ts';
import type { Schedules } from '../../sandbox/schedules.ts';

/** In AWS, a daily schedule first fires when it is created. In the sandbox, it would wait for a day. */
export const fireBackupSchedules = async (schedules: Schedules): Promise<void> => {
  for (const { name, region, targetArn } of schedules.list())
    if (targetArn.endsWith(`:${names.backup}`)) await schedules.fire(name, region);
};
