import { expect, test } from '@jest/globals';
import { receiveAlarm } from '../../../functions/handlers/receive-alarm.ts';
import type { Stage } from '../../support/ports.ts';
import { stage } from '../../support/ports.ts';
import { recordOf } from '../../support/readings.ts';
import type { Change } from '../../support/run.ts';
import { fails, publishedAs, setAutomationSwitch } from '../../support/run.ts';
import { ago, metricAlarm, west } from '../../support/sessions.ts';

const name = 'failover-sessions-primary-down';
const event = (parts: object = {}) => ({
  source: 'aws.cloudwatch',
  alarmArn: `arn:aws:cloudwatch:${west}:111122223333:alarm:${name}`,
  accountId: '111122223333',
  region: west,
  time: '2026-11-23T11:59:31.000+0000',
  alarmData: { alarmName: name, state: { value: 'ALARM', timestamp: '2026-11-23T11:59:30.123+0000' } },
  ...parts,
});
const receive = (it: Stage, given: unknown = event()) => receiveAlarm(it.ports, it.settings)(given);

test('repeated deliveries of one alarm start one execution, named after the transition', async () => {
  const it = stage();
  const answers = await Promise.all(Array.from({ length: 20 }, () => receive(it)));
  expect(answers[0]).toEqual({ started: 'sessions-20261123T115930123Z' });
  expect(it.started).toEqual([
    {
      name: 'sessions-20261123T115930123Z',
      input:
        '{"datastore":"sessions","reason":"failover-sessions-primary-down since 2026-11-23T11:59:30.123Z","requestedBy":"alarm"}',
    },
  ]);
});

/** The composite alarm was forced. Of its children, only the given ones are in ALARM. */
const alarmsAre =
  (...ends: readonly ('data-arriving' | 'primary-reachable')[]): Change =>
  ({ alarms }) => {
    const healthy = { state: 'OK', recent: [{ at: new Date(ago(5)), value: 1 }] } as const;
    alarms.set(
      west,
      (['data-arriving', 'primary-reachable'] as const).map((end) =>
        metricAlarm(`failover-sessions-${end}`, ends.includes(end) ? {} : healthy),
      ),
    );
  };

test.each<[reason: string, datastore: string, given: unknown, happen: Change]>([
  ['Unparsable', 'none', { hello: 'world' }, () => {}],
  ['OtherAccount', 'none', event({ accountId: '999999999999' }), () => {}],
  ['SwitchedOff', 'sessions', event(), setAutomationSwitch('off')],
  ['NotConfirmed', 'sessions', event(), alarmsAre()],
  ['NotConfirmed', 'sessions', event(), alarmsAre('primary-reachable')],
  ['NotConfirmed', 'sessions', event(), ({ alarms }) => alarms.clear()],
  // The alarm arrived late: this Region has already taken over.
  ['NotConfirmed', 'sessions', event(), publishedAs(recordOf(west, 2))],
])('an alarm is ignored as %s, with one log line and one metric', async (reason, datastore, given, happen) => {
  const it = stage();
  happen(it);
  expect(await receive(it, given)).toEqual({ ignored: reason });
  expect(it.started).toEqual([]);
  expect(it.lines).toMatchObject([{ message: 'alarm ignored', fields: { because: reason, datastore } }]);
  expect(it.metrics).toMatchObject([
    { name: 'AlarmIgnored', value: 1, dimensions: { Datastore: datastore, Reason: reason } },
  ]);
});

test.each(['observe', 'approve', 'nonsense'])(
  'an alarm starts the workflow while the automation switch says %s',
  async (word) => {
    const it = stage();
    setAutomationSwitch(word)(it);
    expect(await receive(it)).toMatchObject({ started: expect.any(String) });
  },
);

test('ReceiveAlarm fails if it cannot read the alarms or start the execution, so that Lambda delivers the event again', async () => {
  for (const call of ['executions.start', `monitoring.readAlarms ${west}`]) {
    const it = stage();
    fails(call)(it);
    await expect(receive(it)).rejects.toThrow(`${call} is down`);
  }
  const it = stage();
  const readAlarms = async () => ({ outcome: 'refused' as const, detail: 'denied' });
  const monitoring = { ...it.ports.monitoring, readAlarms };
  await expect(receive({ ...it, ports: { ...it.ports, monitoring } })).rejects.toThrow('cannot be read back: denied');
});
