import type { Confirmation } from '../contract/evidence.ts';
import type { AlarmView } from '../ports.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import type { Observation } from '../state/observation.ts';

const clientView = (verdict: Confirmation['verdict'], outside: boolean, detail: string): Confirmation => ({
  by: 'clientView',
  verdict,
  outside,
  detail,
});

/** The data of an alarm is fresh for this many of the alarm's periods, and for at least 3 minutes. */
const freshPeriods = 3;

interface Weighed {
  readonly verdict: Confirmation['verdict'];
  readonly detail: string;
}

/**
 * A composite alarm has no data of its own. It counts as `down` only together with an alarm in its rule whose own data
 * shows `down`.
 */
const weighComposite = ({ state }: AlarmView, children: readonly AlarmView[], readAt: number): Weighed => {
  const down = children.find((child) => child.kind === 'metric' && weighAlarm(child, readAt).verdict === 'down');
  if (state === 'ALARM' && down) return { verdict: 'down', detail: `ALARM, and the data of ${down.name} breach` };
  return { verdict: 'unknown', detail: `${state} without an alarm in its rule that has fresh data and breaches` };
};

/**
 * The state ALARM counts only with fresh data that breaches the alarm's own threshold, because a state can be forced.
 */
const weighAlarm = (alarm: AlarmView | undefined, readAt: number, children: readonly AlarmView[] = []): Weighed => {
  if (!alarm) return { verdict: 'unknown', detail: 'cannot be read' };
  if (alarm.state === 'OK') return { verdict: 'up', detail: 'OK' };
  if (alarm.kind === 'composite') return weighComposite(alarm, children, readAt);
  const [newest] = alarm.recent;
  const freshMs = Math.max(freshPeriods * (alarm.periodSeconds ?? 60), 180) * 1000;
  if (alarm.state !== 'ALARM' || !newest || readAt - newest.at.getTime() > freshMs)
    return { verdict: 'unknown', detail: `${alarm.state} without fresh data` };
  // Only CloudWatch knows whether a value is outside the band of anomaly detection.
  if (newest.breaches === undefined) return { verdict: 'unknown', detail: 'ALARM by a band that cannot be read back' };
  return newest.breaches
    ? { verdict: 'down', detail: 'ALARM, and its data breaches' }
    : { verdict: 'up', detail: 'ALARM, but its data does not breach' };
};

type Verdict = 'down' | 'up';

/** During an outage there may be minutes in which nobody writes, for example at night. */
const quietSeconds = 600;

/** How many good periods in a row, after a breach, show that clients could write again. */
const recoveredPeriods = ({ periodSeconds = 60 }: AlarmView, verdict: Verdict): number =>
  verdict === 'up' ? 3 : Math.max(3, Math.ceil(quietSeconds / periodSeconds));

/**
 * Until when clients were served after `since`, according to the alarms that have this verdict now: until the last good
 * period before the first breach, or until the end of a later series of good periods. A single good period proves
 * nothing, because in an outage too there are minutes in which nobody writes. Undefined if no such alarm shows it.
 */
export const servedAfter = (
  { clientAlarms, readAt }: Pick<Observation, 'clientAlarms' | 'readAt'>,
  { since, verdict }: { readonly since: number; readonly verdict: Verdict },
): number | undefined => {
  const times = alarmsSaying(verdict, { clientAlarms, readAt }).flatMap(
    (alarm) => lastFine(alarm, { since, verdict }) ?? [],
  );
  return times.length > 0 ? Math.max(...times) : undefined;
};

/** When clients began to fail after `since`: the first breach in the data of the alarms that are `down`. */
export const failedFrom = (
  observation: Pick<Observation, 'clientAlarms' | 'readAt'>,
  since: number,
): number | undefined => {
  const times = alarmsSaying('down', observation).flatMap(
    ({ recent }) =>
      pointsSince(recent, since)
        .find(({ breaches }) => breaches)
        ?.at.getTime() ?? [],
  );
  return times.length > 0 ? Math.min(...times) : undefined;
};

/**
 * The alarms with data of their own that have this verdict now. They are configured alarms, or alarms in the rule of a
 * composite alarm that has the verdict too.
 */
const alarmsSaying = (
  verdict: Confirmation['verdict'],
  { clientAlarms, readAt }: Pick<Observation, 'clientAlarms' | 'readAt'>,
): AlarmView[] =>
  clientAlarms
    .flatMap(({ alarm, children }) => {
      const [named, parts] = [valueIfAnswered(alarm), valueIfAnswered(children)];
      return weighAlarm(named, readAt, parts).verdict === verdict ? [named, parts].flat() : [];
    })
    .flatMap((alarm) => (alarm && weighAlarm(alarm, readAt).verdict === verdict ? alarm : []));

/** The data after `since`, the oldest first. */
const pointsSince = (recent: AlarmView['recent'], since: number): AlarmView['recent'] =>
  recent.filter(({ at }) => at.getTime() > since).toReversed();

/**
 * The start of the last period after `since` that shows that clients were served: a good period before the first
 * breach, or one that ends a later series of good periods.
 */
const lastFine = (alarm: AlarmView, { since, verdict }: { since: number; verdict: Verdict }): number | undefined => {
  const points = pointsSince(alarm.recent, since);
  const periods = recoveredPeriods(alarm, verdict);
  const isFine = (point: AlarmView['recent'][number] | undefined): boolean => point?.breaches === false;
  const isInRow = (_: unknown, index: number): boolean =>
    points.slice(Math.max(0, index + 1 - periods), index + 1).every(isFine);
  return points[points.findLastIndex(isInRow)]?.at.getTime();
};

/**
 * Whether clients fail, according to the configured client alarms. One alarm that is `down` is enough. An alarm in
 * another Region comes first, because it is a confirmation from outside.
 */
export const assessClientAlarms = ({ clientAlarms, here, readAt }: Observation): Confirmation => {
  const seen = clientAlarms.map(({ region, alarm, children }) => ({
    outside: region !== here,
    region,
    name: valueIfAnswered(alarm)?.name ?? 'its alarm',
    ...weighAlarm(valueIfAnswered(alarm), readAt, valueIfAnswered(children)),
  }));
  const down = seen.filter(({ verdict }) => verdict === 'down');
  const [chosen] = [
    ...down.filter(({ outside }) => outside),
    ...down,
    ...seen.filter(({ verdict }) => verdict === 'up'),
    ...seen,
  ];
  if (!chosen) return clientView('unknown', false, 'no client alarm is configured');
  return clientView(chosen.verdict, chosen.outside, `${chosen.name} in ${chosen.region}: ${chosen.detail}`);
};
