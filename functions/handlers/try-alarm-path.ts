import { rehearsal } from '../aws/rehearsal.ts';
import { type AlarmPathResult, GameDayInput } from '../contract/game-day.ts';
import { metrics, names } from '../contract/names.ts';
import { alarmPathMs } from '../game-day/verdict.ts';
import { toLambdaHandler } from '../middleware/lambda-handler.ts';
import { clock } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import type { Ports } from '../ports.ts';

/**
 * Task state `TryAlarmPath`: forces the two child alarms of `primary-down` into ALARM, and then checks that
 * `ReceiveAlarm` is invoked, reads the data back, and ignores the alarm as `NotConfirmed`. This tests the path from an
 * alarm to the workflow without an outage. The workflow polls it. CloudWatch resets a forced alarm at its next
 * evaluation, so each invocation forces the alarms again.
 */
export const tryAlarmPath =
  ({ clock, rehearsal }: Pick<Ports, 'clock' | 'rehearsal'>) =>
  async ({ state: { day, alarm } }: GameDayInput): Promise<AlarmPathResult> => {
    const since = alarm?.since ?? clock.now().toISOString();
    const elapsedMs = clock.now().getTime() - Date.parse(since);
    const dimensions = { [metrics.dimension]: day.datastore, Reason: 'NotConfirmed' };
    const hasPassed = alarm && (await rehearsal.countSince(metrics.alarmIgnored, dimensions, new Date(since))) > 0;
    const isOver = hasPassed || elapsedMs > alarmPathMs;
    const reason = `game day ${day.execution.name}: nothing is wrong`;
    const dataAlarm = names.dataArrivingAlarm(day.datastore);
    const reachabilityAlarm = names.primaryReachableAlarm(day.datastore);
    // `replication-broken` fires if no data arrives while the primary is reachable. This order avoids that combination.
    const [first, second] = isOver ? [dataAlarm, reachabilityAlarm] : [reachabilityAlarm, dataAlarm];
    await rehearsal.forceAlarm(first, isOver ? 'OK' : 'ALARM', reason);
    await rehearsal.forceAlarm(second, isOver ? 'OK' : 'ALARM', reason);
    return { isOver: isOver === true, since, ...(hasPassed && { passedMs: elapsedMs }) };
  };

export const tryAlarmPathStep = step(GameDayInput, { clock, rehearsal }, tryAlarmPath);
export const handler = toLambdaHandler(tryAlarmPathStep);
