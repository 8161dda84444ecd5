import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { parseAlarmTrigger } from '../../../functions/health/alarm-trigger.ts';
import { config, west } from '../../support/sessions.ts';

const name = 'failover-sessions-primary-down';
const child = 'failover-sessions-data-arriving';
const arnOf = (alarm: string, { account = '111122223333', region = west, partition = 'aws' } = {}): string =>
  `arn:${partition}:cloudwatch:${region}:${account}:alarm:${alarm}`;
const event = (parts: object = {}, alarmData: object = {}) => ({
  source: 'aws.cloudwatch',
  alarmArn: arnOf(name),
  accountId: '111122223333',
  region: west,
  time: '2026-11-23T11:59:31.000+0000',
  alarmData: { alarmName: name, state: { value: 'ALARM', timestamp: '2026-11-23T11:59:30.123+0000' }, ...alarmData },
  ...parts,
});
const at = (timestamp: string) => event({}, { state: { value: 'ALARM', timestamp } });
const ask = (given: unknown) => parseAlarmTrigger(given, { config, region: west });

test("one of this product's alarms in the ALARM state identifies the datastore and the time of the transition", () => {
  expect(ask(event())).toEqual({ datastore: 'sessions', since: new Date('2026-11-23T11:59:30.123Z') });
});

test.each<[what: string, given: unknown]>([
  ['with a member that AWS added', event({ configuration: { new: true } })],
  ['of another partition', event({ alarmArn: arnOf(name, { partition: 'aws-us-gov' }) })],
  ['with a time without fractions', at('2026-11-23T11:59:30Z')],
  ['with nanoseconds', at('2026-11-23T11:59:30.123456789+00:00')],
])('an alarm %s is accepted', (_, given) => {
  expect(ask(given)).toMatchObject({ datastore: 'sessions', since: expect.any(Date) });
});

test.each<[because: string, what: string, given: unknown]>([
  ['OtherAccount', 'another account', event({ accountId: '999999999999' })],
  ['OtherRegion', 'another Region', event({ region: 'us-east-1' })],
  ['UnknownAlarm', 'the ARN of another account', event({ alarmArn: arnOf(name, { account: '999999999999' }) })],
  ['UnknownAlarm', 'the ARN of another Region', event({ alarmArn: arnOf(name, { region: 'us-east-1' }) })],
  ['UnknownAlarm', 'an ARN that only begins like ours', event({ alarmArn: `${arnOf(name)}-not` })],
  ['UnknownAlarm', 'an ARN that only ends like ours', event({ alarmArn: `x${arnOf(name)}` })],
  ['UnknownAlarm', 'a datastore that is not configured', event({}, { alarmName: 'failover-carts-primary-down' })],
  ['UnknownAlarm', 'a child of our alarm', event({ alarmArn: arnOf(child) }, { alarmName: child })],
  ['UnknownAlarm', 'the name of a prototype member', event({}, { alarmName: 'failover-constructor-primary-down' })],
  ['NotInAlarm', 'OK', event({}, { state: { value: 'OK', timestamp: '2026-11-23T11:59:30Z' } })],
  ['Unparsable', 'a timestamp that is invalid', at('yesterday')],
  ['Unparsable', 'a day that does not exist', at('2026-19-99T11:59:30Z')],
  ['Unparsable', 'a year of six digits', at('+002026-11-23T11:59:30Z')],
  ['Unparsable', 'text after the timestamp', at('2026-11-23T11:59:30Z\u0000 or so')],
  ['Unparsable', 'another source', event({ source: 'aws.events' })],
  ['Unparsable', 'no state', event({}, { state: undefined })],
])('an event is ignored as %s: %s', (because, _, given) => {
  expect(ask(given)).toMatchObject({ ignored: because, detail: expect.any(String) });
});

test('any other event is ignored', async () => {
  await fc.assert(fc.property(fc.anything(), (given) => expect(ask(given)).toHaveProperty('ignored')));
});
