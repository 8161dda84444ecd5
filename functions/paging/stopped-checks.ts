import { advice, gdf, print, runbookSection } from '../contract/advice.ts';
import type { Config } from '../contract/config.ts';
import { deploymentNames } from '../contract/deployment.ts';
import type { Message } from '../contract/message.ts';
import type { Region } from '../contract/region.ts';
import type { StoppedChecksNote } from '../contract/stopped-checks.ts';
import { getTimestampAgeMs, minuteMs } from '../shared/time.ts';
import { toPagerMessage } from './pages/pager-only.ts';

/*
 * Stopped health checks reach the pager through the composite alarm `checks-stopped`, and some pagers drop composite
 * alarms. The functions that are still running therefore forward it under the same name, which other pagers merge into
 * the alarm's own incident. If no function runs in that Region, another Region forwards it. Everything here is pure.
 */

/** Each read is billed. This is also as long as the alarm waits, so a forwarded alarm is never earlier than its own. */
export const readIntervalMs = 4.5 * minuteMs;

/** One read may fail. After a longer gap, the Region may have been down, and the alarm clears as it recovers. */
const maxGapMs = 11 * minuteMs;

/** The `checks-stopped` alarm of `region`. */
export interface WatchedAlarm {
  readonly config: Config;
  readonly region: Region;
  readonly isLocal: boolean;
}

type Forwarding = 'wait' | 'record' | 'forget' | 'trigger' | 'resolve';

/** Decides what to do after a read of the alarm. It is forwarded once two reads have found it firing. */
export const planForwarding = (
  note: StoppedChecksNote | undefined,
  { isFiring, now }: { readonly isFiring: boolean; readonly now: number },
): Forwarding => {
  if (!note) return isFiring ? 'record' : 'wait';
  if (!isFiring) return note.trigger ? 'resolve' : 'forget';
  if (note.trigger) return note.trigger === 'pending' ? 'trigger' : 'wait';
  const ageMs = getTimestampAgeMs(note.seenAt, now);
  if (ageMs > maxGapMs) return 'record';
  return ageMs >= readIntervalMs ? 'trigger' : 'wait';
};

/** Whether the author of the note has forwarded the alarm, or will with its next read. */
export const isBeingForwarded = (note: StoppedChecksNote | undefined, now: number): boolean =>
  note?.trigger ? note.trigger === 'sent' : note !== undefined && getTimestampAgeMs(note.seenAt, now) <= maxGapMs;

export const getStoppedChecksAlarmName = (config: Config): string =>
  deploymentNames(config).operationAlarm('checks-stopped');

export const buildStoppedChecksMessage = (
  event: 'trigger' | 'resolve',
  { config, region, isLocal }: WatchedAlarm,
): Message => {
  const name = getStoppedChecksAlarmName(config);
  // The alarm has the same name in every Region, and this Region's own may be firing too.
  const key = isLocal ? name : `${region}-${name}`;
  if (event === 'resolve')
    return toPagerMessage(
      `OK: ${name} in ${region}`,
      [`The alarm has cleared${isLocal ? '' : `, or ${region} is now reporting it`}.`],
      { toResolve: [key] },
    );
  const paragraphs = [
    advice`Cannot confirm that clients can write: health checks in ${region} have stopped.
Run: ${gdf('status')}`,
    isLocal
      ? 'This repeats the CloudWatch alarm of the same name, because some pagers drop composite alarms.'
      : `No function in ${region} has reported this. Check Lambda and EventBridge Scheduler there.`,
    advice`Runbook: ${runbookSection('checks-stopped')}`,
  ];
  return toPagerMessage(
    `ALARM: ${name} in ${region}`,
    paragraphs.map((paragraph) => print(config, paragraph)),
    { toOpen: { key, closedBy: 'page' }, toResolve: [] },
  );
};
