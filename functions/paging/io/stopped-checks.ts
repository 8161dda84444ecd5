import { multiCacheKey } from '../../contract/page.ts';
import { parseJson } from '../../contract/parse-json.ts';
import type { Region } from '../../contract/region.ts';
import type { Settings } from '../../contract/settings.ts';
import { getWatchedRegion, StoppedChecksNote } from '../../contract/stopped-checks.ts';
import type { Ports } from '../../ports.ts';
import { describeError } from '../../shared/errors.ts';
import { getTimestampAgeMs } from '../../shared/time.ts';
import {
  buildStoppedChecksMessage,
  getStoppedChecksAlarmName,
  isBeingForwarded,
  planForwarding,
  readIntervalMs,
  type WatchedAlarm,
} from '../stopped-checks.ts';

export type ForwarderPorts = Pick<Ports, 'clock' | 'functions' | 'journal' | 'log' | 'monitoring' | 'pager'>;

/**
 * Returns the step that forwards the `checks-stopped` alarms of this Region and the next to the pager. `Reconcile`
 * calls it after each pass, or `MeasureBackups` in a Region without datastores, because the alarm watches neither. It
 * never rejects, and the next read repeats whatever failed.
 */
export const createAlarmForwarder = (
  ports: ForwarderPorts,
  { config, region: localRegion }: Pick<Settings, 'config' | 'region'>,
): (() => Promise<void>) => {
  const forward = (region: Region): Promise<void> =>
    forwardAlarm(ports, { config, region, isLocal: region === localRegion }).catch((error) =>
      ports.log.warn('could not check whether health checks have stopped', { region, reason: describeError(error) }),
    );
  let readAt: string | undefined;
  return async () => {
    const now = ports.clock.now();
    if (!config.pager || (readAt && getTimestampAgeMs(readAt, now.getTime()) < readIntervalMs)) return;
    readAt = now.toISOString();
    await Promise.all([localRegion, getWatchedRegion(config, localRegion)].map(forward));
  };
};

/** Whether this Region is forwarding its own alarm, so that another Region need not. */
export const isForwardingOwnAlarm = async (ports: Pick<Ports, 'clock' | 'journal'>, region: Region): Promise<boolean> =>
  isBeingForwarded(await readNote(ports, region), ports.clock.now().getTime());

const forwardAlarm = async (ports: ForwarderPorts, alarm: WatchedAlarm): Promise<void> => {
  const { clock, journal, pager } = ports;
  const [isFiring, note] = await Promise.all([needsForwarding(ports, alarm), readNote(ports, alarm.region)]);
  const now = clock.now();
  const seenAt = now.toISOString();
  const save = (next?: StoppedChecksNote) =>
    journal.keep(multiCacheKey, getNoteKey(alarm.region), next ? JSON.stringify(next) : '');
  switch (planForwarding(note, { isFiring, now: now.getTime() })) {
    case 'wait':
      return;
    case 'record':
      return save({ seenAt });
    case 'forget':
      return save();
    case 'trigger':
      await save({ seenAt, trigger: 'pending' });
      await pager.notify(buildStoppedChecksMessage('trigger', alarm));
      return save({ seenAt, trigger: 'sent' });
    case 'resolve':
      await pager.notify(buildStoppedChecksMessage('resolve', alarm));
      return save();
  }
};

const needsForwarding = async (
  { functions, monitoring }: ForwarderPorts,
  { config, region, isLocal }: WatchedAlarm,
): Promise<boolean> => {
  const alarms = await monitoring.readAlarms(region, [getStoppedChecksAlarmName(config)]);
  if (alarms.outcome !== 'answered') throw new Error(alarms.detail);
  // An operator silences the alarm by disabling its actions.
  if (!alarms.value.some(({ state, areActionsDisabled }) => state === 'ALARM' && !areActionsDisabled)) return false;
  // Lambda may be what has failed in that Region.
  return isLocal || !(await functions.isForwardingAlarm(region).catch(() => false));
};

const getNoteKey = (region: Region): string => `checks stopped in ${region}`;

const readNote = async ({ journal }: Pick<Ports, 'journal'>, region: Region): Promise<StoppedChecksNote | undefined> =>
  StoppedChecksNote.safeParse(parseJson(await journal.readNote(multiCacheKey, getNoteKey(region)))).data;
