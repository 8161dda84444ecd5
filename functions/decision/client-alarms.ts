import type { Confirmation } from '../contract/evidence.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import type { Observation } from '../state/observation.ts';
import type { AlarmPoint, AlarmView } from '../views.ts';

type AlarmReadings = Pick<Observation, 'clientAlarms' | 'readAt'>;

/** The alarms that have this verdict now, and their data after `since`. */
interface Window {
  readonly since: number;
  readonly verdict: 'down' | 'up';
}

export const noClientAlarm = 'no client alarm is configured';

/**
 * Whether clients fail, according to the configured client alarms. One alarm that is `down` is enough. An alarm in
 * another Region comes first, because it is a confirmation from outside.
 */
export const assessClientAlarms = ({ clientAlarms, here, readAt }: Observation): Confirmation => {
  const seen = clientAlarms.map(({ region, alarm, children }) => ({
    outside: region !== here,
    region,
    name: valueIfAnswered(alarm)?.name ?? 'its alarm',
    ...assessAlarm(valueIfAnswered(alarm), readAt, valueIfAnswered(children)),
  }));
  const down = seen.filter(({ verdict }) => verdict === 'down');
  const [chosen] = [
    ...down.filter(({ outside }) => outside),
    ...down,
    ...seen.filter(({ verdict }) => verdict === 'up'),
    ...seen,
  ];
  if (!chosen) return { by: 'clientView', verdict: 'unknown', outside: false, detail: noClientAlarm };
  const { verdict, outside, name, region, detail } = chosen;
  return { by: 'clientView', verdict, outside, detail: `${name} in ${region} ${detail}` };
};

/**
 * Until when clients were served after `since`, according to the alarms that have this verdict now: until the last good
 * period before the first breach, or until the end of a later series of good periods. A single good period proves
 * nothing, because in an outage too there are minutes in which nobody writes. Undefined if no such alarm shows it.
 */
export const servedAfter = (facts: AlarmReadings, window: Window): number | undefined => {
  const times = alarmsSaying(window.verdict, facts).flatMap((alarm) => lastFine(alarm, window) ?? []);
  return times.length > 0 ? Math.max(...times) : undefined;
};

/** When clients began to fail after `since`: the first breach in the data of the alarms that are `down`. */
export const failedFrom = (facts: AlarmReadings, since: number): number | undefined => {
  const times = alarmsSaying('down', facts).flatMap(
    ({ recent }) =>
      pointsSince(recent, since)
        .find(({ breaches }) => breaches)
        ?.at.getTime() ?? [],
  );
  return times.length > 0 ? Math.min(...times) : undefined;
};

/** An alarm's newest value, unless it is older than three periods and than 3 minutes. Data may come that late. */
export const freshPoint = ({ recent: [newest], periodSeconds = 60 }: AlarmView, now: number): AlarmPoint | undefined =>
  newest && now - newest.at.getTime() <= Math.max(3 * periodSeconds, 180) * 1000 ? newest : undefined;

type Assessed = Pick<Confirmation, 'verdict' | 'detail'>;

/**
 * A composite alarm has no data of its own. It counts as `down` only together with an alarm in its rule whose own data
 * shows `down`.
 */
const assessComposite = ({ state }: AlarmView, children: readonly AlarmView[], readAt: number): Assessed => {
  const down = children.find((child) => child.kind === 'metric' && assessAlarm(child, readAt).verdict === 'down');
  if (state === 'ALARM' && down) return { verdict: 'down', detail: `is in ALARM because of ${down.name}` };
  return { verdict: 'unknown', detail: `is in ${state}, but no alarm in its rule has fresh data beyond its threshold` };
};

/** A state can be forced. So ALARM counts only with fresh data that breaches the alarm's own threshold. */
const assessAlarm = (alarm: AlarmView | undefined, readAt: number, children: readonly AlarmView[] = []): Assessed => {
  if (!alarm) return { verdict: 'unknown', detail: 'cannot be read' };
  // Its state can be forced, and it may be OK only because failing clients log nothing. No data tells which.
  if (alarm.kind === 'log') return { verdict: 'unknown', detail: 'is a log alarm, whose data cannot be verified' };
  if (alarm.state === 'OK') return { verdict: 'up', detail: 'is OK' };
  if (alarm.kind === 'composite') return assessComposite(alarm, children, readAt);
  const newest = freshPoint(alarm, readAt);
  if (alarm.state !== 'ALARM' || !newest)
    return { verdict: 'unknown', detail: `is in ${alarm.state}, without fresh data` };
  // Only CloudWatch knows whether a value is outside the band of anomaly detection.
  if (newest.breaches === undefined)
    return { verdict: 'unknown', detail: 'is in ALARM, but its anomaly band cannot be verified' };
  return newest.breaches
    ? { verdict: 'down', detail: 'is in ALARM' }
    : { verdict: 'up', detail: 'is in ALARM, but its data is within the threshold' };
};

/**
 * The alarms with data of their own that have this verdict now. They are configured alarms, or alarms in the rule of a
 * composite alarm that has the verdict too.
 */
const alarmsSaying = (verdict: Confirmation['verdict'], { clientAlarms, readAt }: AlarmReadings): AlarmView[] =>
  clientAlarms
    .flatMap(({ alarm, children }) => {
      const [named, parts] = [valueIfAnswered(alarm), valueIfAnswered(children)];
      return assessAlarm(named, readAt, parts).verdict === verdict ? [named, parts].flat() : [];
    })
    .flatMap((alarm) => (alarm && assessAlarm(alarm, readAt).verdict === verdict ? alarm : []));

/** The data after `since`, the oldest first. */
const pointsSince = (recent: readonly AlarmPoint[], since: number): readonly AlarmPoint[] =>
  recent.filter(({ at }) => at.getTime() > since).toReversed();

/**
 * The start of the last period after `since` that shows that clients were served: a good period before the first
 * breach, or one that ends a later series of good periods.
 */
const lastFine = (alarm: AlarmView, { since, verdict }: Window): number | undefined => {
  const points = pointsSince(alarm.recent, since);
  const periods = recoveredPeriods(alarm, verdict);
  const isFine = (point: AlarmPoint | undefined): boolean => point?.breaches === false;
  const isInStreak = (_: unknown, index: number): boolean =>
    points.slice(Math.max(0, index + 1 - periods), index + 1).every(isFine);
  return points[points.findLastIndex(isInStreak)]?.at.getTime();
};

/** During an outage there may be minutes in which nobody writes, for example at night. */
const quietSeconds = 600;

/** How many good periods in a row, after a breach, show that clients could write again. */
const recoveredPeriods = ({ periodSeconds = 60 }: AlarmView, verdict: Window['verdict']): number =>
  verdict === 'up' ? 3 : Math.max(3, Math.ceil(quietSeconds / periodSeconds));
