import { isDenial, valueOrUndefined } from '../shared/call-result.ts';
import type { ClientAlarm } from '../state/observation.ts';
import type { AlarmView } from '../views.ts';

/**
 * Returns the reason that a client alarm could not confirm an outage under the rules in decision/client-alarms.ts.
 * Undefined if it could, or if its Region did not respond. `mayLackData` means that clients may not have sent their
 * first data points yet.
 */
export const findClientAlarmProblem = (
  { alarm, children }: ClientAlarm,
  { name, mayLackData }: { readonly name: string; readonly mayLackData: boolean },
): string | undefined => {
  // A throttled call is also rejected, but says nothing about the alarm.
  for (const result of [alarm, children])
    if (result?.outcome === 'refused' && isDenial(result.code)) return `${name}: ${result.detail}`;
  if (alarm.outcome !== 'answered') return undefined;
  if (!alarm.value) return `there is no alarm ${name}`;
  if (alarm.value.kind === 'log')
    return `${name} is a log alarm, whose data cannot be verified: use an alarm on a metric filter`;
  const isComposite = alarm.value.kind === 'composite';
  const sources = isComposite ? valueOrUndefined(children) : [alarm.value];
  if (!sources) return undefined;
  const verifiableAlarms = sources.filter(({ kind, isUnverifiable }) => kind === 'metric' && !isUnverifiable);
  if (verifiableAlarms.length === 0)
    return `${name} ${isComposite ? 'does not include' : 'is not'} an alarm that compares a metric with a fixed threshold`;
  return !mayLackData && verifiableAlarms.every(lacksData) ? `${name} is not receiving data` : undefined;
};

/** An alarm that is OK without data may watch a metric that clients send only when they fail. */
const lacksData = ({ state, recent }: AlarmView): boolean => state !== 'OK' && recent.length === 0;
