import type { RestoreExecution } from '../../backup-ports.ts';
import { type Advice, type AwsCommand, advice, aws } from '../../contract/advice.ts';
import { getRecoveryRegion } from '../../contract/backup-clusters.ts';
import type { Region } from '../../contract/region.ts';
import { gdfCommand } from '../../paging/pages/gdf-command.ts';
import { minuteMs } from '../../shared/time.ts';
import type { LocalCache } from '../cache-entry.ts';

/** A Region can respond to every call and still launch no nodes for hours. ElastiCache then only reports `creating`. */
export const lateRestoreMs = 30 * minuteMs;

interface RunningRestore extends Pick<LocalCache, 'name' | 'cache'> {
  readonly run?: Pick<RestoreExecution, 'region' | 'arn' | 'asked' | 'startedAt'> | undefined;
  /** The Region that is known not to respond, if any. */
  readonly unreachableRegion: Region | undefined;
  readonly now: Date;
}

/** Says what to do instead of waiting for a restore that is late during an outage. Empty until then. */
export const adviseOnLateRestore = (restore: RunningRestore): readonly Advice[] => {
  const { name, run } = restore;
  if (!run || !isLate(run, restore.now)) return [];
  const region = findAlternativeRegion(restore);
  const check = `If this is too slow for the size of the backup, check the AWS Health Dashboard for ${run.region}, and contact AWS Support.`;
  if (region === undefined) return [check];
  const { backup, empty } = run.asked;
  return [
    check,
    advice`To try ${region} instead, first stop this restore, which you can resume later: ${buildStopCommand(run)}`,
    advice`Then, if your application can reach ${region}, run: ${gdfCommand('restore', name, { region, backup, empty })}`,
  ];
};

/** Returns the Region to try instead, once the restore is late. */
export const findAlternativeRegion = ({ cache, run, unreachableRegion, now }: RunningRestore): Region | undefined => {
  if (!run || !isLate(run, now)) return undefined;
  const region = getRecoveryRegion(cache, run.region);
  return region !== unreachableRegion && cache.restore[region] ? region : undefined;
};

const isLate = ({ startedAt }: Pick<RestoreExecution, 'startedAt'>, now: Date): boolean =>
  now.getTime() - Date.parse(startedAt) >= lateRestoreMs;

export const buildStopCommand = ({ region, arn }: Pick<RestoreExecution, 'region' | 'arn'>): AwsCommand =>
  aws(`stepfunctions stop-execution --region ${region} --execution-arn ${arn}`);
