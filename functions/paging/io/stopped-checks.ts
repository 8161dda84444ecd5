import { multiCacheKey } from '../../contract/page.ts';
import { parseJson } from '../../contract/parse-json.ts';
import type { Settings } from '../../contract/settings.ts';
import { StoppedChecksNote } from '../../contract/stopped-checks.ts';
import type { Ports } from '../../ports.ts';
import { describeError } from '../../shared/errors.ts';
import {
  buildStoppedChecksMessage,
  getStoppedChecksAlarmName,
  planForwarding,
  readIntervalMs,
} from '../stopped-checks.ts';

export type ForwarderPorts = Pick<Ports, 'clock' | 'journal' | 'log' | 'monitoring' | 'pager'>;

const noteKey = 'checks stopped';

/**
 * Returns the step that forwards the `checks-stopped` alarm to the pager. `Reconcile` and `MeasureBackups` call it after
 * each pass, because the alarm watches neither of them. It never rejects, and the next read repeats whatever failed.
 */
export const createAlarmForwarder = (
  ports: ForwarderPorts,
  settings: Pick<Settings, 'config' | 'region'>,
): (() => Promise<void>) => {
  let readAt = Number.NEGATIVE_INFINITY;
  return async () => {
    const now = ports.clock.now().getTime();
    if (!settings.config.pager || now - readAt < readIntervalMs) return;
    readAt = now;
    await forwardAlarm(ports, settings).catch((error) =>
      ports.log.warn('could not check whether health checks have stopped', { reason: describeError(error) }),
    );
  };
};

const forwardAlarm = async (
  { clock, journal, monitoring, pager }: ForwarderPorts,
  settings: Pick<Settings, 'config' | 'region'>,
): Promise<void> => {
  const [alarms, text] = await Promise.all([
    monitoring.readAlarms(settings.region, [getStoppedChecksAlarmName(settings.config)]),
    journal.readNote(multiCacheKey, noteKey),
  ]);
  if (alarms.outcome !== 'answered') throw new Error(alarms.detail);
  // An operator silences the alarm by disabling its actions.
  const isFiring = alarms.value.some(({ state, areActionsDisabled }) => state === 'ALARM' && !areActionsDisabled);
  const now = clock.now();
  const seenAt = now.toISOString();
  const save = (note?: StoppedChecksNote) => journal.keep(multiCacheKey, noteKey, note ? JSON.stringify(note) : '');
  switch (planForwarding(StoppedChecksNote.safeParse(parseJson(text)).data, { isFiring, now: now.getTime() })) {
    case 'wait':
      return;
    case 'record':
      return save({ seenAt });
    case 'forget':
      return save();
    case 'trigger':
      await save({ seenAt, trigger: 'pending' });
      await pager.notify(buildStoppedChecksMessage('trigger', settings));
      return save({ seenAt, trigger: 'sent' });
    case 'resolve':
      await pager.notify(buildStoppedChecksMessage('resolve', settings));
      return save();
  }
};
