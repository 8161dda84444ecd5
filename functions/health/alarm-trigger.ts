import * as z from 'zod';
import type { Config } from '../contract/config.ts';
import { names } from '../contract/names.ts';
import { getFreshDataPoint } from '../decision/client-alarms.ts';
import { listDatastoresInRegion } from '../state/observation.ts';
import type { AlarmView } from '../views.ts';

const state = z.object({ value: z.string(), timestamp: z.string() });

/**
 * The event that CloudWatch sends to a Lambda alarm action. It is only a hint: everything in it is read back from
 * CloudWatch. Unknown fields are allowed, because AWS may add more.
 * https://docs.aws.amazon.com/AmazonCloudWatch/latest/monitoring/alarms-and-actions-Lambda.html
 */
const AlarmEvent = z.object({
  source: z.literal('aws.cloudwatch'),
  alarmArn: z.string(),
  accountId: z.string(),
  region: z.string(),
  time: z.string(),
  alarmData: z.object({ alarmName: z.string(), state }),
});

/** The reason why an alarm was ignored. It is a dimension of the `AlarmIgnored` metric. */
export type IgnoreReason =
  'Unparsable' | 'OtherAccount' | 'OtherRegion' | 'UnknownAlarm' | 'NotInAlarm' | 'SwitchedOff' | 'NotConfirmed';

/** The result of validating an alarm event, before the alarm's state and data are read back from CloudWatch. */
type Trigger =
  { readonly datastore: string; readonly since: Date } | { readonly ignored: IgnoreReason; readonly detail: string };

const toIgnored = (reason: IgnoreReason, detail: string): Trigger => ({ ignored: reason, detail });

/**
 * The format of CloudWatch's timestamps. The year must have four digits, because the timestamp becomes part of an
 * execution name. https://docs.aws.amazon.com/AmazonCloudWatch/latest/monitoring/alarms-and-actions-Lambda.html
 */
const timestampPattern = /^[12]\d{3}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d{1,9})?(?:Z|[+-]\d\d:?\d\d)$/;

/**
 * Finds the datastore that an alarm event belongs to. Only our own "primary down" alarms in this account and Region
 * count. Names from the event are only compared with configured names, and are never used to build a name.
 */
export const parseAlarmTrigger = (event: unknown, { config, region }: { config: Config; region: string }): Trigger => {
  const parsed = AlarmEvent.safeParse(event);
  if (!parsed.success) return toIgnored('Unparsable', 'it is not a CloudWatch alarm event');
  const { accountId, alarmArn, alarmData } = parsed.data;
  if (accountId !== config.account) return toIgnored('OtherAccount', 'it comes from another account');
  if (parsed.data.region !== region) return toIgnored('OtherRegion', 'it comes from another Region');

  const entry = listDatastoresInRegion(config, region).find(
    ([name]) => names.primaryDownAlarm(name) === alarmData.alarmName,
  );
  if (!entry) return toIgnored('UnknownAlarm', 'no configured datastore has an alarm with that name');
  const [datastore] = entry;
  const arnSuffix = /^arn:aws[\w-]*:(.*)/s.exec(alarmArn)?.[1];
  if (arnSuffix !== `cloudwatch:${region}:${config.account}:alarm:${names.primaryDownAlarm(datastore)}`)
    return toIgnored('UnknownAlarm', 'its ARN does not match our alarm');
  if (alarmData.state.value !== 'ALARM') return toIgnored('NotInAlarm', 'its state is not ALARM');
  const since = new Date(timestampPattern.test(alarmData.state.timestamp) ? alarmData.state.timestamp : Number.NaN);
  return Number.isNaN(since.getTime()) ? toIgnored('Unparsable', 'its timestamp is invalid') : { datastore, since };
};

/**
 * Whether the condition of the "primary down" composite alarm is true, according to its child alarms and their data.
 */
type ConditionResult = { readonly isMet: boolean; readonly detail: string };

/**
 * Evaluates `ALARM(data-arriving) AND NOT OK(primary-reachable)` from the child alarms' states and latest data. A state
 * alone is not proof, because it can be forced.
 */
export const evaluatePrimaryDown = (datastore: string, alarms: readonly AlarmView[], now: number): ConditionResult => {
  const findAlarm = (name: string) => alarms.find((alarm) => alarm.name === name);
  const dataAlarm = findAlarm(names.dataArrivingAlarm(datastore));
  const reachabilityAlarm = findAlarm(names.primaryReachableAlarm(datastore));
  const toUnmetResult = (detail: string): ConditionResult => ({ isMet: false, detail });

  if (dataAlarm?.state !== 'ALARM')
    return toUnmetResult(`${names.dataArrivingAlarm(datastore)} is ${dataAlarm?.state ?? 'missing'}`);
  const dataArrivingValue = getFreshDataPoint(dataAlarm, now)?.value;
  if (dataArrivingValue === undefined) return toUnmetResult('no recent datapoint shows whether data is arriving');
  if (dataArrivingValue !== 0) return toUnmetResult('the latest datapoint shows that data is arriving');
  if (!reachabilityAlarm) return toUnmetResult(`${names.primaryReachableAlarm(datastore)} is missing`);
  if (reachabilityAlarm.state === 'OK') return toUnmetResult(`${names.primaryReachableAlarm(datastore)} is OK`);
  if (getFreshDataPoint(reachabilityAlarm, now)?.value === 1)
    return toUnmetResult('the latest datapoint shows that the primary is reachable');
  return { isMet: true, detail: 'no data is arriving, and the primary is not known to be reachable' };
};
