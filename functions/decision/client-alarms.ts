import type { Confirmation } from '../contract/evidence.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import type { Observation } from '../state/observation.ts';
import type { AlarmPoint, AlarmView } from '../views.ts';

type AlarmReadings = Pick<Observation, 'clientAlarms' | 'readAt'>;

/** Selects the alarms that currently have this verdict, and their data after `since`. */
interface AlarmQuery {
  readonly since: number;
  readonly verdict: 'down' | 'up';
}

export const noClientAlarm = 'no client alarm is configured';

/**
 * Evaluates the configured client alarms to determine whether clients are failing. One alarm that is `down` is enough.
 * An alarm in another Region takes priority, because it is a confirmation from outside.
 */
export const assessClientAlarms = ({ clientAlarms, localRegion, readAt }: Observation): Confirmation => {
  const assessments = clientAlarms.map(({ region, alarm, children }) => ({
    outside: region !== localRegion,
    region,
    name: valueOrUndefined(alarm)?.name ?? 'its alarm',
    ...assessAlarm(valueOrUndefined(alarm), readAt, valueOrUndefined(children)),
  }));
  const firingAlarms = assessments.filter(({ verdict }) => verdict === 'down');
  const [selectedAlarm] = [
    ...firingAlarms.filter(({ outside }) => outside),
    ...firingAlarms,
    ...assessments.filter(({ verdict }) => verdict === 'up'),
    ...assessments,
  ];
  if (!selectedAlarm) return { by: 'clientView', verdict: 'unknown', outside: false, detail: noClientAlarm };
  const { verdict, outside, name, region, detail } = selectedAlarm;
  return { by: 'clientView', verdict, outside, detail: `${name} in ${region} ${detail}` };
};

/**
 * Returns the latest time after `since` at which clients could write, according to the alarms that currently have this
 * verdict. This is the last good period before the first breach, or the end of a later series of good periods. A single
 * good period proves nothing, because even an outage has minutes without any writes. Undefined if none of those alarms
 * has such a period.
 */
export const findLastAvailableTime = (facts: AlarmReadings, query: AlarmQuery): number | undefined => {
  const times = listAlarmsWithVerdict(query.verdict, facts).flatMap((alarm) => findLastGoodPeriod(alarm, query) ?? []);
  return times.length > 0 ? Math.max(...times) : undefined;
};

/**
 * Returns the time after `since` at which clients began to fail: the first breach in the data of the alarms that are
 * `down`.
 */
export const findFirstFailureTime = (facts: AlarmReadings, since: number): number | undefined => {
  const times = listAlarmsWithVerdict('down', facts).flatMap(
    ({ recent }) =>
      listPointsSince(recent, since)
        .find(({ breaches }) => breaches)
        ?.at.getTime() ?? [],
  );
  return times.length > 0 ? Math.min(...times) : undefined;
};

/**
 * Returns an alarm's latest value, unless it is older than both three periods and 3 minutes. Data can arrive that late.
 */
export const getFreshDataPoint = (
  { recent: [latest], periodSeconds = 60 }: AlarmView,
  now: number,
): AlarmPoint | undefined =>
  latest && now - latest.at.getTime() <= Math.max(3 * periodSeconds, 180) * 1000 ? latest : undefined;

type AlarmAssessment = Pick<Confirmation, 'verdict' | 'detail'>;

/**
 * A composite alarm has no data of its own. It only counts as `down` if the data of an alarm in its rule also shows
 * `down`.
 */
const assessComposite = ({ state }: AlarmView, children: readonly AlarmView[], readAt: number): AlarmAssessment => {
  const firingAlarm = children.find(
    (child) => child.kind === 'metric' && assessAlarm(child, readAt).verdict === 'down',
  );
  if (state === 'ALARM' && firingAlarm)
    return { verdict: 'down', detail: `is in ALARM because of ${firingAlarm.name}` };
  return { verdict: 'unknown', detail: `is in ${state}, but no alarm in its rule has fresh data beyond its threshold` };
};

/** An alarm state can be forced, so ALARM only counts if fresh data breaches the alarm's threshold. */
const assessAlarm = (
  alarm: AlarmView | undefined,
  readAt: number,
  children: readonly AlarmView[] = [],
): AlarmAssessment => {
  if (!alarm) return { verdict: 'unknown', detail: 'cannot be read' };
  // A log alarm's state can be forced, and it may be OK only because failing clients log nothing. There is no data to
  // check it against.
  if (alarm.kind === 'log') return { verdict: 'unknown', detail: 'is a log alarm, whose data cannot be verified' };
  if (alarm.state === 'OK') return { verdict: 'up', detail: 'is OK' };
  if (alarm.kind === 'composite') return assessComposite(alarm, children, readAt);
  const latest = getFreshDataPoint(alarm, readAt);
  if (alarm.state !== 'ALARM' || !latest)
    return { verdict: 'unknown', detail: `is in ${alarm.state}, without fresh data` };
  // Only CloudWatch can determine whether a value is outside an anomaly detection band.
  if (latest.breaches === undefined)
    return { verdict: 'unknown', detail: 'is in ALARM, but its anomaly band cannot be verified' };
  return latest.breaches
    ? { verdict: 'down', detail: 'is in ALARM' }
    : { verdict: 'up', detail: 'is in ALARM, but its data is within the threshold' };
};

/**
 * Lists the alarms that have their own data and currently have this verdict. These are configured alarms, or alarms in
 * the rule of a composite alarm with the same verdict.
 */
const listAlarmsWithVerdict = (
  verdict: Confirmation['verdict'],
  { clientAlarms, readAt }: AlarmReadings,
): AlarmView[] =>
  clientAlarms
    .flatMap(({ alarm, children }) => {
      const [parent, parts] = [valueOrUndefined(alarm), valueOrUndefined(children)];
      return assessAlarm(parent, readAt, parts).verdict === verdict ? [parent, parts].flat() : [];
    })
    .flatMap((alarm) => (alarm && assessAlarm(alarm, readAt).verdict === verdict ? alarm : []));

/** Returns the data points after `since`, oldest first. */
const listPointsSince = (recent: readonly AlarmPoint[], since: number): readonly AlarmPoint[] =>
  recent.filter(({ at }) => at.getTime() > since).toReversed();

/**
 * Returns the start of the last period after `since` that shows that clients could write: a good period before the
 * first breach, or the last in a later series of good periods.
 */
const findLastGoodPeriod = (alarm: AlarmView, { since, verdict }: AlarmQuery): number | undefined => {
  const points = listPointsSince(alarm.recent, since);
  const periods = getRecoveryPeriodCount(alarm, verdict);
  const isGood = (point: AlarmPoint | undefined): boolean => point?.breaches === false;
  const isInStreak = (_: unknown, index: number): boolean =>
    points.slice(Math.max(0, index + 1 - periods), index + 1).every(isGood);
  return points[points.findLastIndex(isInStreak)]?.at.getTime();
};

/** An outage may include minutes without any writes, for example at night. */
const maxIdleSeconds = 600;

/** The number of consecutive good periods after a breach that show that clients could write again. */
const getRecoveryPeriodCount = ({ periodSeconds = 60 }: AlarmView, verdict: AlarmQuery['verdict']): number =>
  verdict === 'up' ? 3 : Math.max(3, Math.ceil(maxIdleSeconds / periodSeconds));
