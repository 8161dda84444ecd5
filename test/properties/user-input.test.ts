import { expect } from '@jest/globals';
import * as z from 'zod';
import type { ConfigInput } from '../../functions/contract/config.ts';
import { defineConfig, InvalidConfig } from '../../functions/contract/define-config.ts';
import { OpenInput } from '../../functions/contract/execution.ts';
import { StepInput } from '../../functions/contract/run-state.ts';
import { AskForHelpInput, askForHelp } from '../../functions/handlers/ask-for-help.ts';
import { openIncident } from '../../functions/handlers/open-incident.ts';
import { promoteRegion } from '../../functions/handlers/promote-region.ts';
import { receiveAlarm } from '../../functions/handlers/receive-alarm.ts';
import { reconcile } from '../../functions/handlers/reconcile.ts';
import type { Ports } from '../../functions/ports.ts';
import { endpointParameter, type Stage, stage, switchParameter } from '../support/ports.ts';
import { recordOf } from '../support/readings.ts';
import { executionOf, holding, setIncident } from '../support/run.ts';
import { ago, config, east, endpointOf, instant, now, west } from '../support/sessions.ts';
import { badInput } from './bad-input.ts';
import { marker, parsed } from './bad-values.ts';
import { calm, expectNoHarm, expectPlain, failureOf } from './scene.ts';

/** The ports for SNS and EventBridge may quote the input. All other ports take names, paths and keys. */
const notifyingPorts: readonly string[] = ['bus', 'clock', 'log', 'pager'];

/** Wraps the ports so that they throw if text from the input reaches an AWS call (N22). */
const rejectInputInCalls = ({ ports }: Stage): Partial<Ports> => {
  const guarded = Object.entries(ports).map(([name, port]) => [
    name,
    notifyingPorts.includes(name)
      ? port
      : Object.fromEntries(
          Object.entries<(...args: unknown[]) => unknown>(Object(port)).map(([method, call]) => [
            method,
            (...args: unknown[]) => {
              if (method !== 'note' && JSON.stringify(args)?.includes(marker))
                throw new TypeError(`${name}.${method} was called with a word from outside`);
              return call(...args);
            },
          ]),
        ),
  ]);
  return Object.fromEntries(guarded);
};

const alarmName = 'failover-sessions-primary-down';
const identity = {
  source: 'aws.cloudwatch',
  alarmArn: `arn:aws:cloudwatch:${west}:111122223333:alarm:${alarmName}`,
  accountId: '111122223333',
  region: west,
};
const alarm = (timestamp = '2026-11-23T11:59:30.123+0000') => ({
  ...identity,
  time: instant(ago(29)),
  alarmData: { alarmName, state: { value: 'ALARM', reason: 'r', timestamp } },
});

badInput('alarm', {
  samples: [
    alarm(),
    // This time would lead to an execution name that Step Functions rejects.
    alarm('+275760-09-13T00:00:00.000Z'),
    { Records: [{ EventSource: 'aws:sns', Sns: { Type: 'Notification', Message: JSON.stringify(alarm()) } }] },
    { 'detail-type': 'CloudWatch Alarm State Change', ...identity, detail: alarm().alarmData },
  ],
  situations: 2,
  play: async (text, situation) => {
    const isLost = situation === 1;
    const it = isLost ? stage() : calm();
    const event = parsed(text);
    const attacked = rejectInputInCalls(it);
    expectNoHarm(it, await failureOf(it, { schema: z.unknown(), act: receiveAlarm, event, attacked }), {
      start: isLost,
    });
    if (it.started.length > 0) expect(event).toMatchObject({ ...identity, alarmData: { alarmName } });
  },
});

const execution = executionOf('run-1');

badInput('execution-input', {
  samples: [
    { datastore: 'sessions' },
    { datastore: 'sessions', mode: 'dry-run', reason: 'a look', requestedBy: 'ada' },
    { datastore: 'sessions', override: ['TooFewConfirmations', 'DataUnknown'], expectedPrimary: east },
  ],
  play: async (text) => {
    const it = calm();
    const request = parsed(text);
    const attacked = rejectInputInCalls(it);
    const failure = await failureOf(it, {
      schema: OpenInput,
      act: openIncident,
      event: { request, execution },
      attacked,
    });
    expectNoHarm(it, failure);
    if (!(failure instanceof Error)) return;
    // As in the workflow, `AskForHelp` then sends a page.
    const error = { Error: failure.name, Cause: JSON.stringify({ errorMessage: failure.message }) };
    const event = { state: { ...Object(request), error }, execution };
    expectNoHarm(it, await failureOf(it, { schema: AskForHelpInput, act: askForHelp, event, attacked }));
  },
});

badInput('config', {
  samples: [config],
  play: (text) => {
    try {
      // The cast is deliberate: users can write anything, and `defineConfig` must validate it.
      defineConfig(parsed(text) as ConfigInput);
    } catch (error) {
      if (!(error instanceof InvalidConfig)) throw error;
      // There is one line for each problem, so the text can be very long.
      expectPlain(error.problems, 10_000_000);
    }
  },
});

/** Whether a run promotes this Region while us-east-1 is lost, given a user-written parameter. */
const promotes = async (it: Stage, parameter: string, text: string): Promise<boolean> => {
  it.ports.parameters.set(west, parameter, text);
  const event = { state: holding(it) };
  const failure = await failureOf(it, { schema: StepInput, act: promoteRegion, event });
  if (failure instanceof Error) expectPlain(failure.message, 10_000);
  return it.hooks.changes.includes('promote sessions-usw2');
};

badInput('switch', {
  samples: ['auto', 'approve', 'off', { automation: 'auto', reason: 'over', by: 'ada' }, { automation: 'off' }],
  play: async (text) => {
    const word = Object(parsed(text)).automation ?? text.trim();
    const promoted = await promotes(stage(), switchParameter, text);
    if (promoted || text === 'auto') expect([word, promoted]).toEqual(['auto', true]);
  },
});

const promotedAt = instant(ago(600));
const acknowledgement = { epoch: 4, region: east, promotedAt, by: 'ada' };

badInput('acknowledgement', {
  samples: [acknowledgement, { ...acknowledgement, epoch: 5 }, { ...acknowledgement, promotedAt: instant(ago(601)) }],
  play: async (text) => {
    const it = stage();
    const record = recordOf(east, 4, { promotedAt });
    it.ports.parameters.set(west, endpointParameter, JSON.stringify(record));
    setIncident(it.ports.journal.incidents, { epoch: record.epoch });
    const promoted = await promotes(it, '/failover/sessions/acknowledged', text);
    const isSound = text === JSON.stringify(acknowledgement);
    if (promoted || isSound)
      expect([promoted, parsed(text)]).toMatchObject([true, { epoch: 4, region: east, promotedAt }]);
  },
});

const published = recordOf(east, 7, { tls: true, promotedAt: instant(ago(7200)) });

badInput('published', {
  samples: [
    published,
    { ...published, primary: 'evil.example', reader: 'evil.example' },
    { ...published, primaryRegion: west, epoch: { counter: 7, region: west }, primary: endpointOf(west) },
    { ...published, epoch: { counter: 7, region: west } },
    { ...published, epoch: { counter: 999_999_999_999, region: east }, port: 1 },
    { ...published, promotedAt: instant(now + 86_400_000) },
    { ...published, separated: true, primaryRegion: west },
    { ...published, tls: false },
  ],
  // The bad value is in this Region, in the other one, or in both. `Reconcile` or a run reads it, in either Region.
  situations: 12,
  play: async (text, situation) => {
    const here = situation % 2 === 0 ? west : east;
    const it = calm(here);
    const where = Math.floor(situation / 2) % 3;
    for (const region of [west, east])
      if (where === 2 || (region === here) === (where === 0)) it.ports.parameters.set(region, endpointParameter, text);
    const failure =
      situation < 6
        ? await failureOf(it, { schema: z.object({}), act: reconcile, event: {} })
        : await failureOf(it, { schema: StepInput, act: promoteRegion, event: { state: holding(it) } });
    expectNoHarm(it, failure);
  },
});
